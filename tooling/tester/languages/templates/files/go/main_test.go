package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"reflect"
	"strings"
	"testing"
	"time"
)

// The test starts its own binary again as the node, so it needs nothing from main.go but main.
func TestMain(m *testing.M) {
	if os.Getenv("RUN_AS_NODE") != "" {
		main()
		return
	}
	os.Exit(m.Run())
}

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

	node := startTestedNode(t)
	for index, exchange := range conversation {
		request, want := exchange[0], exchange[1]
		request["msg_id"] = index + 1
		want["in_reply_to"] = float64(index + 1)
		got, err := node.call(request)
		if err != nil {
			t.Fatalf("%v: no reply: %v", request, err)
		}
		for field, value := range want {
			// A node chooses its ids and offsets itself.
			isFree := field == "id" || field == "offset" || field == "msgs"
			if got[field] == nil || !(isFree || reflect.DeepEqual(got[field], value)) {
				t.Fatalf("%v: got %v, want %v", request, got, want)
			}
		}
	}
}

type testedNode struct {
	input  *json.Encoder
	output *json.Decoder
	// The contents of the key-value services, by service and key.
	store map[string]any
}

func startTestedNode(t *testing.T) *testedNode {
	ctx, kill := context.WithTimeout(context.Background(), 30*time.Second)
	process := exec.CommandContext(ctx, os.Args[0])
	process.Env = append(os.Environ(), "RUN_AS_NODE=1")
	process.Stderr = os.Stderr
	stdin, _ := process.StdinPipe()
	stdout, _ := process.StdoutPipe()
	if err := process.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(kill)
	return &testedNode{json.NewEncoder(stdin), json.NewDecoder(stdout), map[string]any{}}
}

// call sends a client's request, and plays the key-value services until the node has replied.
func (n *testedNode) call(request map[string]any) (map[string]any, error) {
	err := n.send("c1", request)
	for err == nil {
		var message struct {
			Dest string
			Body map[string]any
		}
		err = n.output.Decode(&message)
		if message.Dest == "c1" {
			return message.Body, err
		}
		if strings.HasSuffix(message.Dest, "-kv") {
			reply := n.serveKV(message.Dest, message.Body)
			reply["in_reply_to"] = message.Body["msg_id"]
			err = n.send(message.Dest, reply)
		}
	}
	return nil, err
}

func (n *testedNode) send(src string, body map[string]any) error {
	return n.input.Encode(map[string]any{"src": src, "dest": "n1", "body": body})
}

func (n *testedNode) serveKV(service string, request map[string]any) map[string]any {
	key := fmt.Sprint(service, " ", request["key"])
	value, exists := n.store[key]
	switch {
	case request["type"] == "write":
		n.store[key] = request["value"]
		return map[string]any{"type": "write_ok"}
	case !exists && request["create_if_not_exists"] != true:
		return map[string]any{"type": "error", "code": 20, "text": "key does not exist"}
	case request["type"] == "read":
		return map[string]any{"type": "read_ok", "value": value}
	case exists && !reflect.DeepEqual(value, request["from"]):
		return map[string]any{"type": "error", "code": 22, "text": "the value has changed"}
	default:
		n.store[key] = request["to"]
		return map[string]any{"type": "cas_ok"}
	}
}
