// A broadcast for challenge 3d: n0 is the centre of a star, and each value is repeated until it is acknowledged.
package main

import (
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const centre = "n0"

func newNode() *maelstrom.Node {
	n := maelstrom.NewNode()
	var mu sync.Mutex
	values := []int{}
	isKnown := map[int]bool{}

	deliver := func(peer string, value int) {
		for !call(n, peer, object{"type": "broadcast", "message": value, "from": n.ID()}) {
		}
	}

	handle(n, "broadcast", func(body struct {
		Message int
		From    string
	}) (object, error) {
		mu.Lock()
		defer mu.Unlock()
		if isKnown[body.Message] {
			return object{}, nil
		}
		isKnown[body.Message] = true
		values = append(values, body.Message)
		for _, peer := range n.NodeIDs() {
			isNeighbour := (peer == centre) != (n.ID() == centre)
			if isNeighbour && peer != body.From {
				go deliver(peer, body.Message)
			}
		}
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
