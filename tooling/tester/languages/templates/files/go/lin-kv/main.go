// A node for Maelstrom's workload lin-kv.
package main

import (
	"encoding/json"
	"log"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func main() {
	if err := newNode().Run(); err != nil {
		log.Fatal(err)
	}
}

func newNode() *maelstrom.Node {
	n := maelstrom.NewNode()

	// Handlers run concurrently, so the state needs a lock.
	var mu sync.Mutex
	store := map[any]any{}

	n.Handle("read", func(msg maelstrom.Message) error {
		var body struct {
			Key any `json:"key"`
		}
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		value, ok := store[body.Key]
		if !ok {
			return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist, "no such key")
		}
		return n.Reply(msg, map[string]any{"type": "read_ok", "value": value})
	})

	n.Handle("write", func(msg maelstrom.Message) error {
		var body struct {
			Key   any `json:"key"`
			Value any `json:"value"`
		}
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		store[body.Key] = body.Value
		return n.Reply(msg, map[string]any{"type": "write_ok"})
	})

	n.Handle("cas", func(msg maelstrom.Message) error {
		var body struct {
			Key  any `json:"key"`
			From any `json:"from"`
			To   any `json:"to"`
		}
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		value, ok := store[body.Key]
		if !ok {
			return maelstrom.NewRPCError(maelstrom.KeyDoesNotExist, "no such key")
		}
		if value != body.From {
			return maelstrom.NewRPCError(maelstrom.PreconditionFailed, "it has another value")
		}
		store[body.Key] = body.To
		return n.Reply(msg, map[string]any{"type": "cas_ok"})
	})

	return n
}
