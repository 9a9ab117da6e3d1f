// A log for challenge 5b: each record has a key in lin-kv, and the send that creates that key owns the offset.
package main

import (
	"context"
	"fmt"
	"sync"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func newNode() *maelstrom.Node {
	n := maelstrom.NewNode()
	kv := maelstrom.NewLinKV(n)
	ctx := context.Background()
	var mu sync.Mutex
	// No offset below this one is free.
	nextOffsets := map[string]int{}

	takeOffset := func(key string) int {
		mu.Lock()
		defer mu.Unlock()
		nextOffsets[key]++
		return nextOffsets[key] - 1
	}

	handle(n, "send", func(body struct {
		Key string
		Msg int
	}) (object, error) {
		for {
			// Two sends of one node may claim neighbouring offsets in either order. A poll stops at the gap.
			offset := takeOffset(body.Key)
			err := kv.CompareAndSwap(ctx, nameRecord(body.Key, offset), "free", body.Msg, true)
			if maelstrom.ErrorCode(err) != maelstrom.PreconditionFailed {
				return object{"offset": offset}, err
			}
		}
	})
	handle(n, "poll", func(body struct{ Offsets map[string]int }) (object, error) {
		records := map[string][][2]int{}
		for key, first := range body.Offsets {
			for offset := first; ; offset++ {
				msg, err := kv.ReadInt(ctx, nameRecord(key, offset))
				if err != nil {
					break
				}
				records[key] = append(records[key], [2]int{offset, msg})
			}
		}
		return object{"msgs": records}, nil
	})
	handle(n, "commit_offsets", func(body struct{ Offsets map[string]int }) (object, error) {
		for key, offset := range body.Offsets {
			if err := kv.Write(ctx, "committed "+key, offset); err != nil {
				return nil, err
			}
		}
		return object{}, nil
	})
	handle(n, "list_committed_offsets", func(body struct{ Keys []string }) (object, error) {
		offsets := map[string]int{}
		for _, key := range body.Keys {
			if offset, err := kv.ReadInt(ctx, "committed "+key); err == nil {
				offsets[key] = offset
			}
		}
		return object{"offsets": offsets}, nil
	})
	return n
}

func nameRecord(key string, offset int) string {
	return fmt.Sprintf("record %s %d", key, offset)
}
