// A node for Maelstrom's workload g-set.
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
	elements := []any{}

	n.Handle("add", func(msg maelstrom.Message) error {
		var body struct {
			Element any `json:"element"`
		}
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		mu.Lock()
		elements = append(elements, body.Element)
		mu.Unlock()
		for _, peer := range n.NodeIDs() {
			if peer == n.ID() {
				continue
			}
			if err := n.Send(peer, map[string]any{"type": "gossip", "element": body.Element}); err != nil {
				return err
			}
		}
		return n.Reply(msg, map[string]any{"type": "add_ok"})
	})

	n.Handle("gossip", func(msg maelstrom.Message) error {
		var body struct {
			Element any `json:"element"`
		}
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		elements = append(elements, body.Element)
		return nil
	})

	n.Handle("read", func(msg maelstrom.Message) error {
		mu.Lock()
		defer mu.Unlock()
		return n.Reply(msg, map[string]any{"type": "read_ok", "value": elements})
	})

	return n
}
