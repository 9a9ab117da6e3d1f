// A store for challenge 6c, on two nodes: transactions are local, and the write with the higher timestamp wins.
package main

import (
	"sync"
	"time"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// A message must stay below the 64 KiB that the library reads.
const maxKeysPerMessage = 500

// A version's Lamport timestamp is that of its transaction. The node breaks ties.
type version struct {
	Value     int
	Timestamp int
	Node      string
}

func (v version) isAfter(other version) bool {
	if v.Timestamp != other.Timestamp {
		return v.Timestamp > other.Timestamp
	}
	return v.Node > other.Node
}

func newNode() *maelstrom.Node {
	n := maelstrom.NewNode()
	var mu sync.Mutex
	clock := 0
	store := map[int]version{}
	unsent := map[int]version{}

	handle(n, "txn", func(body struct{ Txn [][3]any }) (object, error) {
		mu.Lock()
		defer mu.Unlock()
		clock++
		for index, operation := range body.Txn {
			key := int(operation[1].(float64))
			if operation[0] == "w" {
				store[key] = version{int(operation[2].(float64)), clock, n.ID()}
				unsent[key] = store[key]
			} else if latest, isWritten := store[key]; isWritten {
				body.Txn[index][2] = latest.Value
			}
		}
		return object{"txn": body.Txn}, nil
	})
	handle(n, "replicate", func(body struct{ Versions map[int]version }) (object, error) {
		mu.Lock()
		defer mu.Unlock()
		for key, received := range body.Versions {
			if received.Timestamp > clock {
				clock = received.Timestamp
			}
			if received.isAfter(store[key]) {
				store[key] = received
			}
		}
		return object{}, nil
	})

	copyUnsent := func() map[int]version {
		mu.Lock()
		defer mu.Unlock()
		batch := map[int]version{}
		for key, latest := range unsent {
			if len(batch) < maxKeysPerMessage {
				batch[key] = latest
			}
		}
		return batch
	}
	markSent := func(batch map[int]version) {
		mu.Lock()
		defer mu.Unlock()
		for key, sent := range batch {
			if unsent[key] == sent {
				delete(unsent, key)
			}
		}
	}
	n.Every(200*time.Millisecond, func() error {
		batch := copyUnsent()
		for _, peer := range n.NodeIDs() {
			if peer != n.ID() && len(batch) > 0 && call(n, peer, object{"type": "replicate", "versions": batch}) {
				markSent(batch)
			}
		}
		return nil
	})
	return n
}
