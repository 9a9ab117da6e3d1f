// A node for Maelstrom's workload kafka.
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
	logs := map[string][]any{} // The offset of a message is its index.
	committed := map[string]int{}

	n.Handle("send", func(msg maelstrom.Message) error {
		var body struct {
			Key string `json:"key"`
			Msg any    `json:"msg"`
		}
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		offset := len(logs[body.Key])
		logs[body.Key] = append(logs[body.Key], body.Msg)
		return n.Reply(msg, map[string]any{"type": "send_ok", "offset": offset})
	})

	n.Handle("poll", func(msg maelstrom.Message) error {
		var body struct {
			Offsets map[string]int `json:"offsets"`
		}
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		msgs := map[string][][2]any{}
		for key, first := range body.Offsets {
			for offset := first; offset < len(logs[key]); offset++ {
				msgs[key] = append(msgs[key], [2]any{offset, logs[key][offset]})
			}
		}
		return n.Reply(msg, map[string]any{"type": "poll_ok", "msgs": msgs})
	})

	n.Handle("commit_offsets", func(msg maelstrom.Message) error {
		var body struct {
			Offsets map[string]int `json:"offsets"`
		}
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		for key, offset := range body.Offsets {
			committed[key] = offset
		}
		return n.Reply(msg, map[string]any{"type": "commit_offsets_ok"})
	})

	n.Handle("list_committed_offsets", func(msg maelstrom.Message) error {
		var body struct {
			Keys []string `json:"keys"`
		}
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return err
		}
		mu.Lock()
		defer mu.Unlock()
		offsets := map[string]int{}
		for _, key := range body.Keys {
			if offset, ok := committed[key]; ok {
				offsets[key] = offset
			}
		}
		return n.Reply(msg, map[string]any{"type": "list_committed_offsets_ok", "offsets": offsets})
	})

	return n
}
