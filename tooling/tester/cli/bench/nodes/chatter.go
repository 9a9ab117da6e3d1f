// For budgets.ts: each echo first writes a map to lin-kv and reads it back. The arguments are how often, and its size.
package main

import (
	"context"
	"os"
	"strconv"

	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

func newNode() *maelstrom.Node {
	n := maelstrom.NewNode()
	kv := maelstrom.NewLinKV(n)
	rounds, _ := strconv.Atoi(os.Args[1])
	size, _ := strconv.Atoi(os.Args[2])
	logs := map[string][]int{}
	for key := 0; key < size; key++ {
		logs["k"+strconv.Itoa(key)] = []int{1, 2, 3, 4}
	}

	handle(n, "echo", func(body struct{ Echo any }) (object, error) {
		for round := 0; round < rounds; round++ {
			if err := kv.Write(context.Background(), "logs", logs); err != nil {
				return nil, err
			}
			if _, err := kv.Read(context.Background(), "logs"); err != nil {
				return nil, err
			}
		}
		return object{"echo": body.Echo}, nil
	})
	return n
}
