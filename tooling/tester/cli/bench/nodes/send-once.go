// A broadcast that fails challenge 3c: it sends each value to each peer once, so a partition loses it.
package main

import (
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func newNode() *maelstrom.Node {
	n := maelstrom.NewNode()
	var mu sync.Mutex
	values := []int{}
	add := func(value int) {
		mu.Lock()
		defer mu.Unlock()
		values = append(values, value)
	}

	handle(n, "broadcast", func(body struct{ Message int }) (object, error) {
		add(body.Message)
		for _, peer := range n.NodeIDs() {
			if peer != n.ID() {
				go call(n, peer, object{"type": "gossip", "message": body.Message})
			}
		}
		return object{}, nil
	})
	handle(n, "gossip", func(body struct{ Message int }) (object, error) {
		add(body.Message)
		return object{}, nil
	})
	handle(n, "read", func(struct{}) (object, error) {
		mu.Lock()
		defer mu.Unlock()
		return object{"messages": append([]int{}, values...)}, nil
	})
	handle(n, "topology", func(struct{}) (object, error) { return object{}, nil })
	return n
}
