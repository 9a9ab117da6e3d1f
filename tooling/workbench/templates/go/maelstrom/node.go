// Package maelstrom runs a node: it reads and writes one JSON message per line, on stdin and stdout.
//
// This is an independent implementation of the API of Maelstrom's Go library, so the code on the pages of
// Gossip Glomers works with it. Unlike that library, it does not log every message, and it survives a
// message without a handler.
package maelstrom

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"sync"
)

// HandlerFunc handles one message. Each call runs in a goroutine of its own, so state that handlers share
// needs a lock. An error that a request's handler returns is sent to the sender of the request.
type HandlerFunc func(msg Message) error

// Node is one member of the cluster. Register its handlers, and then call Run.
type Node struct {
	// Tests can replace the streams before they call Run.
	Stdin  io.Reader
	Stdout io.Writer

	handlers map[string]HandlerFunc
	running  sync.WaitGroup

	// mu guards the fields below, and keeps two messages from mixing on Stdout.
	mu        sync.Mutex
	id        string
	nodeIDs   []string
	lastMsgID int
	callbacks map[int]HandlerFunc
}

// NewNode returns a node that uses the standard streams.
func NewNode() *Node {
	return &Node{
		Stdin:     os.Stdin,
		Stdout:    os.Stdout,
		handlers:  map[string]HandlerFunc{},
		callbacks: map[int]HandlerFunc{},
	}
}

// Init sets the names of this node and of all nodes. Run calls it when the "init" message arrives.
func (n *Node) Init(id string, nodeIDs []string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.id = id
	n.nodeIDs = nodeIDs
}

// ID returns this node's name, such as "n1". It is empty until "init" has arrived.
func (n *Node) ID() string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.id
}

// NodeIDs returns the names of all nodes, including this one. Every node gets them in the same order.
func (n *Node) NodeIDs() []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.nodeIDs
}

// Handle registers the handler for a message type. A handler for "init" is optional, and must not reply.
func (n *Node) Handle(messageType string, handler HandlerFunc) {
	if n.handlers[messageType] != nil {
		panic(fmt.Sprintf("the message type %q already has a handler", messageType))
	}
	n.handlers[messageType] = handler
}

// Run handles messages until Stdin ends and all handlers have returned.
func (n *Node) Run() error {
	decoder := json.NewDecoder(n.Stdin)
	for {
		var msg Message
		if err := decoder.Decode(&msg); err == io.EOF {
			n.running.Wait()
			return nil
		} else if err != nil {
			return fmt.Errorf("reading a message: %w", err)
		}
		var body MessageBody
		if err := json.Unmarshal(msg.Body, &body); err != nil {
			return fmt.Errorf("reading the body %s: %w", msg.Body, err)
		}
		n.running.Add(1)
		go func() {
			defer n.running.Done()
			n.dispatch(msg, body)
		}()
	}
}

func (n *Node) dispatch(msg Message, body MessageBody) {
	var err error
	switch handler := n.handlers[body.Type]; {
	case body.InReplyTo != 0:
		// A reply that nobody waits for any longer is dropped.
		if callback := n.takeCallback(body.InReplyTo); callback != nil {
			err = callback(msg)
		}
	case body.Type == "init":
		err = n.handleInit(msg, handler)
	case handler == nil:
		err = NewRPCError(NotSupported, fmt.Sprintf("no handler for the message type %q", body.Type))
	default:
		err = handler(msg)
	}
	if err != nil {
		n.reportError(msg, body, err)
	}
}

func (n *Node) handleInit(msg Message, handler HandlerFunc) error {
	var body InitMessageBody
	if err := json.Unmarshal(msg.Body, &body); err != nil {
		return err
	}
	n.Init(body.NodeID, body.NodeIDs)
	if handler != nil {
		if err := handler(msg); err != nil {
			return err
		}
	}
	return n.Reply(msg, MessageBody{Type: "init_ok"})
}

// reportError replies with the error. If the sender expects no reply, the error is only logged.
func (n *Node) reportError(msg Message, body MessageBody, err error) {
	var rpcErr *RPCError
	if !errors.As(err, &rpcErr) {
		rpcErr = NewRPCError(Crash, err.Error())
	}
	isRequest := body.MsgID != 0 && body.InReplyTo == 0
	if !isRequest || n.Reply(msg, rpcErr) != nil {
		log.Printf("handling %s from %s: %v", body.Type, msg.Src, err)
	}
}

// Send sends a message that expects no reply. The network may lose it.
func (n *Node) Send(dest string, body any) error {
	encodedBody, err := json.Marshal(body)
	if err != nil {
		return err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	return json.NewEncoder(n.Stdout).Encode(Message{Src: n.id, Dest: dest, Body: encodedBody})
}

// Reply sends the reply to a request.
func (n *Node) Reply(request Message, body any) error {
	var requestBody MessageBody
	if err := json.Unmarshal(request.Body, &requestBody); err != nil {
		return err
	}
	return n.sendWithID(request.Src, body, "in_reply_to", requestBody.MsgID)
}

// RPC sends a request and returns immediately. The callback gets the reply, if one ever arrives.
func (n *Node) RPC(dest string, body any, callback HandlerFunc) error {
	return n.sendWithID(dest, body, "msg_id", n.addCallback(callback))
}

// SyncRPC sends a request and waits for the reply. An error reply is returned as an *RPCError.
// The request or the reply may be lost, so give ctx a timeout.
func (n *Node) SyncRPC(ctx context.Context, dest string, body any) (Message, error) {
	replies := make(chan Message, 1)
	msgID := n.addCallback(func(reply Message) error {
		replies <- reply
		return nil
	})
	defer n.takeCallback(msgID)
	if err := n.sendWithID(dest, body, "msg_id", msgID); err != nil {
		return Message{}, err
	}
	select {
	case reply := <-replies:
		if err := reply.RPCError(); err != nil {
			return reply, err
		}
		return reply, nil
	case <-ctx.Done():
		return Message{}, ctx.Err()
	}
}

// sendWithID adds one field to a body, which may be a map or a struct.
func (n *Node) sendWithID(dest string, body any, field string, id int) error {
	encodedBody, err := json.Marshal(body)
	if err != nil {
		return err
	}
	// Raw values keep large integers exact.
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(encodedBody, &fields); err != nil || fields == nil {
		return fmt.Errorf("the body of a message must be a JSON object, not %s", encodedBody)
	}
	fields[field] = json.RawMessage(fmt.Sprint(id))
	return n.Send(dest, fields)
}

// addCallback returns the msg_id whose reply the callback will get.
func (n *Node) addCallback(callback HandlerFunc) int {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.lastMsgID++
	n.callbacks[n.lastMsgID] = callback
	return n.lastMsgID
}

// takeCallback removes and returns a callback. It returns nil if there is none.
func (n *Node) takeCallback(msgID int) HandlerFunc {
	n.mu.Lock()
	defer n.mu.Unlock()
	callback := n.callbacks[msgID]
	delete(n.callbacks, msgID)
	return callback
}
