package maelstrom

import "encoding/json"

// Message is one line of input or output. Decode its body into a map or a struct with json.Unmarshal.
type Message struct {
	Src  string          `json:"src,omitempty"`
	Dest string          `json:"dest,omitempty"`
	Body json.RawMessage `json:"body,omitempty"`
}

// MessageBody has the fields that any body may have. Embed it in your own structs.
type MessageBody struct {
	Type      string `json:"type,omitempty"`
	MsgID     int    `json:"msg_id,omitempty"`
	InReplyTo int    `json:"in_reply_to,omitempty"`
	// Only errors have a code and a text.
	Code int    `json:"code,omitempty"`
	Text string `json:"text,omitempty"`
}

// InitMessageBody is the body of "init", the first message that a node gets.
type InitMessageBody struct {
	MessageBody
	NodeID  string   `json:"node_id,omitempty"`
	NodeIDs []string `json:"node_ids,omitempty"`
}

// Type returns the message's type, or "" if its body is malformed.
func (m *Message) Type() string {
	var body MessageBody
	if json.Unmarshal(m.Body, &body) != nil {
		return ""
	}
	return body.Type
}

// RPCError returns the error that a reply reports, or nil if it reports none.
func (m *Message) RPCError() *RPCError {
	var body MessageBody
	if err := json.Unmarshal(m.Body, &body); err != nil {
		return NewRPCError(Crash, err.Error())
	}
	if body.Type != "error" {
		return nil
	}
	return NewRPCError(body.Code, body.Text)
}
