package maelstrom

import (
	"context"
	"encoding/json"
)

// The names of the key-value services.
const (
	LinKV = "lin-kv"
	SeqKV = "seq-kv"
	LWWKV = "lww-kv"
)

// KV is a client of a key-value service. Each call sends one request, and never retries.
type KV struct {
	service string
	node    *Node
}

// NewKV returns a client of the named service.
func NewKV(service string, node *Node) *KV {
	return &KV{service: service, node: node}
}

// NewLinKV returns a client of the linearizable store, which behaves like a single copy.
func NewLinKV(node *Node) *KV { return NewKV(LinKV, node) }

// NewSeqKV returns a client of the sequentially consistent store, whose reads may be stale.
func NewSeqKV(node *Node) *KV { return NewKV(SeqKV, node) }

// NewLWWKV returns a client of the last-write-wins store, which may also lose concurrent writes.
func NewLWWKV(node *Node) *KV { return NewKV(LWWKV, node) }

// ReadInto decodes a key's value into target. For a missing key, the error's code is KeyDoesNotExist.
func (kv *KV) ReadInto(ctx context.Context, key string, target any) error {
	reply, err := kv.node.SyncRPC(ctx, kv.service, map[string]any{"type": "read", "key": key})
	if err != nil {
		return err
	}
	var body struct {
		Value json.RawMessage `json:"value"`
	}
	if err := json.Unmarshal(reply.Body, &body); err != nil {
		return err
	}
	return json.Unmarshal(body.Value, target)
}

// Read returns a key's value. A number is returned as an int, but numbers in lists and maps as float64.
func (kv *KV) Read(ctx context.Context, key string) (any, error) {
	var value any
	if err := kv.ReadInto(ctx, key, &value); err != nil {
		return nil, err
	}
	if number, isNumber := value.(float64); isNumber {
		return int(number), nil
	}
	return value, nil
}

// ReadInt returns a key's value, which must be an integer.
func (kv *KV) ReadInt(ctx context.Context, key string) (int, error) {
	var value int
	err := kv.ReadInto(ctx, key, &value)
	return value, err
}

// Write sets a key's value, whatever it was.
func (kv *KV) Write(ctx context.Context, key string, value any) error {
	_, err := kv.node.SyncRPC(ctx, kv.service, map[string]any{"type": "write", "key": key, "value": value})
	return err
}

// CompareAndSwap sets a key's value to `to`, but only if it is `from`. Otherwise the error's code is
// PreconditionFailed. For a missing key it is KeyDoesNotExist, unless createIfNotExists is true.
func (kv *KV) CompareAndSwap(ctx context.Context, key string, from, to any, createIfNotExists bool) error {
	_, err := kv.node.SyncRPC(ctx, kv.service, map[string]any{
		"type":                 "cas",
		"key":                  key,
		"from":                 from,
		"to":                   to,
		"create_if_not_exists": createIfNotExists,
	})
	return err
}
