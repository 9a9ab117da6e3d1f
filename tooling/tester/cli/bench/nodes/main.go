// The part that all nodes of loop.ts share. It is built with one other file of this folder, which has newNode.
package main

import (
	"context"
	"encoding/json"
	"io"
	"log"
	"os"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type logWriter struct{ verb string }

func (w logWriter) Write(line []byte) (int, error) {
	log.Printf("%s %s", w.verb, line)
	return len(line), nil
}

// Maelstrom's own library, which most solutions use, logs every message. Ours does not, so this adds that cost.
func main() {
	n := newNode()
	n.Stdin = io.TeeReader(os.Stdin, logWriter{"Received"})
	n.Stdout = io.MultiWriter(logWriter{"Sent"}, os.Stdout)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}

type object = map[string]any

// handle registers a handler that gets the decoded body of a request, and returns the fields of the reply.
func handle[Body any](n *maelstrom.Node, messageType string, handler func(Body) (object, error)) {
	n.Handle(messageType, func(msg maelstrom.Message) error {
		var body Body
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		reply, err := handler(body)
		if err != nil {
			return err
		}
		reply["type"] = messageType + "_ok"
		return n.Reply(msg, reply)
	})
}

// call sends a request, and reports whether it was answered within a second.
func call(n *maelstrom.Node, peer string, body object) bool {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_, err := n.SyncRPC(ctx, peer, body)
	return err == nil
}
