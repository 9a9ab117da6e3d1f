package main

import (
	"encoding/json"
	"io"
	"os"
	"reflect"
	"testing"
)

// Sends the requests of conversation.json to the node, one at a time, and compares the replies.
func TestConversation(t *testing.T) {
	text, err := os.ReadFile("conversation.json")
	if err != nil {
		t.Fatal(err)
	}
	var conversation [][2]map[string]any
	if err := json.Unmarshal(text, &conversation); err != nil {
		t.Fatal(err)
	}

	nodeInput, requestWriter := io.Pipe()
	replyReader, nodeOutput := io.Pipe()
	defer requestWriter.Close()
	node := newNode()
	node.Stdin = nodeInput
	node.Stdout = nodeOutput
	go node.Run()

	requests := json.NewEncoder(requestWriter)
	replies := json.NewDecoder(replyReader)
	for index, exchange := range conversation {
		request, want := exchange[0], exchange[1]
		request["msg_id"] = index + 1
		want["in_reply_to"] = float64(index + 1)
		if err := requests.Encode(map[string]any{"src": "c1", "dest": "n1", "body": request}); err != nil {
			t.Fatal(err)
		}
		var got struct{ Body map[string]any }
		if err := replies.Decode(&got); err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(got.Body, want) {
			t.Errorf("%v: got %v, want %v", request, got.Body, want)
		}
	}
}
