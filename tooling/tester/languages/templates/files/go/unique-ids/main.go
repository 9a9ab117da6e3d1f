// A node for Maelstrom's workload unique-ids.
package main

import (
	"fmt"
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
	count := 0

	n.Handle("generate", func(msg maelstrom.Message) error {
		mu.Lock()
		defer mu.Unlock()
		count++
		id := fmt.Sprintf("%s-%d", n.ID(), count)
		return n.Reply(msg, map[string]any{"type": "generate_ok", "id": id})
	})

	return n
}
