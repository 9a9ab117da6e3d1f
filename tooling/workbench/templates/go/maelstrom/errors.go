package maelstrom

import (
	"encoding/json"
	"errors"
	"fmt"
)

// Maelstrom's error codes. After Timeout and Crash, the request may or may not have taken effect.
// All others promise that it has not.
const (
	Timeout                = 0
	NotSupported           = 10
	TemporarilyUnavailable = 11
	MalformedRequest       = 12
	Crash                  = 13
	Abort                  = 14
	KeyDoesNotExist        = 20
	KeyAlreadyExists       = 21
	PreconditionFailed     = 22
	TxnConflict            = 30
)

var errorNames = map[int]string{
	Timeout:                "Timeout",
	NotSupported:           "NotSupported",
	TemporarilyUnavailable: "TemporarilyUnavailable",
	MalformedRequest:       "MalformedRequest",
	Crash:                  "Crash",
	Abort:                  "Abort",
	KeyDoesNotExist:        "KeyDoesNotExist",
	KeyAlreadyExists:       "KeyAlreadyExists",
	PreconditionFailed:     "PreconditionFailed",
	TxnConflict:            "TxnConflict",
}

// RPCError is an error reply. A handler returns one to refuse a request.
type RPCError struct {
	Code int
	Text string
}

// NewRPCError returns an error with one of the codes above.
func NewRPCError(code int, text string) *RPCError {
	return &RPCError{Code: code, Text: text}
}

func (e *RPCError) Error() string {
	return ErrorCodeText(e.Code) + ": " + e.Text
}

// MarshalJSON encodes the error as the body of a message.
func (e *RPCError) MarshalJSON() ([]byte, error) {
	return json.Marshal(map[string]any{"type": "error", "code": e.Code, "text": e.Text})
}

// ErrorCode returns the code of an *RPCError, and -1 for nil or any other error.
func ErrorCode(err error) int {
	var rpcErr *RPCError
	if !errors.As(err, &rpcErr) {
		return -1
	}
	return rpcErr.Code
}

// ErrorCodeText returns the name of an error code.
func ErrorCodeText(code int) string {
	if name, isKnown := errorNames[code]; isKnown {
		return name
	}
	return fmt.Sprintf("error %d", code)
}
