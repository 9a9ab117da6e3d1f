// A broadcast that misses the limits of challenge 3d: it floods each value along the topology, and retries.
package main

import (
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func newNode() *maelstrom.Node {
	n := maelstrom.NewNode()
	var mu sync.Mutex
	values := []int{}
	seen := map[int]bool{}
	var neighbours []string
	spread := func(body struct{ Message int }) (object, error) {
		mu.Lock()
		defer mu.Unlock()
		if seen[body.Message] {
			return object{}, nil
		}
		seen[body.Message] = true
		values = append(values, body.Message)
		for _, peer := range neighbours {
			go func(peer string) {
				for !call(n, peer, object{"type": "gossip", "message": body.Message}) {
				}
			}(peer)
		}
		return object{}, nil
	}

	handle(n, "broadcast", spread)
	handle(n, "gossip", spread)
	handle(n, "read", func(struct{}) (object, error) {
		mu.Lock()
		defer mu.Unlock()
		return object{"messages": append([]int{}, values...)}, nil
	})
	handle(n, "topology", func(body struct{ Topology map[string][]string }) (object, error) {
		mu.Lock()
		defer mu.Unlock()
		neighbours = body.Topology[n.ID()]
		return object{}, nil
	})
	return n
}
