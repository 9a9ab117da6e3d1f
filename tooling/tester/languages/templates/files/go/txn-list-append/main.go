// A node for Maelstrom's workload txn-list-append.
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
	store := map[any][]any{}

	n.Handle("txn", func(msg maelstrom.Message) error {
		var body struct {
			Txn [][3]any `json:"txn"`
		}
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		done := [][3]any{}
		for _, operation := range body.Txn {
			f, key, value := operation[0], operation[1], operation[2]
			if f == "r" {
				value = store[key]
			} else {
				store[key] = append(store[key], value)
			}
			done = append(done, [3]any{f, key, value})
		}
		return n.Reply(msg, map[string]any{"type": "txn_ok", "txn": done})
	})

	return n
}
