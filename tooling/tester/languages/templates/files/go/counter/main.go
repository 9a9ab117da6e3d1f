// A node for Maelstrom's workloads g-counter and pn-counter.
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
	total := 0

	n.Handle("add", func(msg maelstrom.Message) error {
		var body struct {
			Delta int `json:"delta"`
		}
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		mu.Lock()
		total += body.Delta
		mu.Unlock()
		for _, peer := range n.NodeIDs() {
			if peer == n.ID() {
				continue
			}
			if err := n.Send(peer, map[string]any{"type": "gossip", "delta": body.Delta}); err != nil {
				return err
			}
		}
		return n.Reply(msg, map[string]any{"type": "add_ok"})
	})

	n.Handle("gossip", func(msg maelstrom.Message) error {
		var body struct {
			Delta int `json:"delta"`
		}
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		total += body.Delta
		return nil
	})

	n.Handle("read", func(msg maelstrom.Message) error {
		mu.Lock()
		defer mu.Unlock()
		return n.Reply(msg, map[string]any{"type": "read_ok", "value": total})
	})

	return n
}
