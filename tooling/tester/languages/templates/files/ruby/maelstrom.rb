# frozen_string_literal: true

# Reads and writes messages: one JSON object per line, on stdin and stdout. Log to stderr.
#
# Each message is handled in a thread of its own, so a handler may wait, and shared state needs a Mutex.
require 'json'

$stdout.sync = true

# The IDs of this node, of all nodes, and of the other nodes. The first message, "init", sets them.
$id = nil
$ids = []
$peers = []

TIMEOUT = 0 # No reply arrived in time. The request may or may not have taken effect.
NOT_SUPPORTED = 10
CRASH = 13 # The request may or may not have taken effect.
KEY_DOES_NOT_EXIST = 20
PRECONDITION_FAILED = 22

# An error reply, or a timeout. If a handler raises one, it becomes its reply.
class RpcError < StandardError
  attr_reader :code

  def initialize(code, text, received: false)
    super(text)
    @code = code
    @received = received
  end

  # Whether another node or a service sent this error.
  def received?
    @received
  end
end

# Any other error ends the node, with its backtrace.
Thread.abort_on_exception = true
Thread.report_on_exception = false

# Sends a message without waiting for a reply.
def send_message(dest, body)
  line = JSON.generate({ src: $id, dest: dest, body: body })
  Maelstrom::STDOUT_LOCK.synchronize { puts line }
end

# Sends a request once, and returns the body of its reply. Raises RpcError for an error or a timeout.
def rpc(dest, body, timeout: 1)
  request = body.transform_keys(&:to_s)
  reply = Maelstrom::PENDING.wait(timeout) { |msg_id| send_message(dest, request.merge('msg_id' => msg_id)) }
  raise RpcError.new(TIMEOUT, "#{dest} did not reply to #{request['type']} in time") if reply.nil?
  raise RpcError.new(reply['code'], reply['text'], received: true) if reply['type'] == 'error'

  reply
end

# A client of a key-value service. Keys and values are any JSON. Each call is one `rpc`.
class Kv
  def initialize(service, timeout: 1)
    @service = service
    @timeout = timeout
  end

  # Returns the key's value. Raises KEY_DOES_NOT_EXIST.
  def read(key)
    rpc(@service, { type: 'read', key: key }, timeout: @timeout)['value']
  end

  def write(key, value)
    rpc(@service, { type: 'write', key: key, value: value }, timeout: @timeout)
  end

  # Sets the key to `to` if its value is `from`. Raises PRECONDITION_FAILED or KEY_DOES_NOT_EXIST.
  def cas(key, from, to, create_if_not_exists: false)
    request = { type: 'cas', key: key, from: from, to: to, create_if_not_exists: create_if_not_exists }
    rpc(@service, request, timeout: @timeout)
  end
end

LIN_KV = Kv.new('lin-kv') # Linearizable: it behaves like a single copy.
SEQ_KV = Kv.new('seq-kv') # Sequentially consistent: a read may be stale.

# Calls the block repeatedly once "init" has arrived, with a pause between calls.
def every(seconds)
  Thread.new do
    loop do
      sleep seconds
      yield if $id
    rescue RpcError => e
      warn "a periodic task failed with error #{e.code}: #{e.message}"
    end
  end
end

# Handles messages until stdin ends. The block gets the body and the sender of each, and returns the body of
# the reply, or nil.
def serve(&handler)
  handler_threads = ThreadGroup.new
  waiting = []
  $stdin.each_line do |line|
    Maelstrom.route(JSON.parse(line), waiting)
    # Another node's message can arrive before "init".
    while $id && waiting.any?
      thread = Thread.new(waiting.shift) { |request| Maelstrom.handle_message(request, &handler) }
      handler_threads.add(thread)
    end
  end
  handler_threads.list.each { |thread| thread.join(1) }
end

# Refuses a message that has no handler. A reply that arrives after its timeout is ignored.
def unknown(body)
  raise RpcError.new(NOT_SUPPORTED, "unknown message type #{body['type']}") unless body['in_reply_to']
end

# The rest is internal. It is in a module so that your own methods cannot replace it.
module Maelstrom
  # The requests that wait for a reply.
  class PendingRequests
    Request = Struct.new(:replied, :reply)

    def initialize
      @lock = Mutex.new
      @last_msg_id = 0
      @requests = {}
    end

    # Yields a new msg_id, and returns the reply to it, or nil after the timeout.
    def wait(timeout)
      request = Request.new(ConditionVariable.new)
      msg_id = @lock.synchronize do
        @requests[@last_msg_id += 1] = request
        @last_msg_id
      end
      yield msg_id
      @lock.synchronize { request.replied.wait(@lock, timeout) if request.reply.nil? }
      request.reply
    ensure
      @lock.synchronize { @requests.delete(msg_id) }
    end

    # Returns whether a request was waiting for this body.
    def deliver(body)
      @lock.synchronize do
        request = @requests.delete(body['in_reply_to'])
        return false if request.nil?

        request.reply = body
        request.replied.signal
        true
      end
    end
  end

  PENDING = PendingRequests.new
  STDOUT_LOCK = Mutex.new

  # Gives a reply to the `rpc` that waits for it, and adds a message for the handler to `waiting`.
  def self.route(message, waiting)
    return if PENDING.deliver(message['body'])

    message['body']['type'] == 'init' ? handle_init(message) : waiting.push(message)
  end

  def self.handle_init(message)
    body = message['body']
    $ids = body['node_ids']
    $peers = $ids - [body['node_id']]
    $id = body['node_id']
    send_reply(message, { type: 'init_ok' })
  end

  def self.handle_message(message)
    body = message['body']
    reply = yield body, message['src']
    send_reply(message, reply) if reply && !body['in_reply_to']
  rescue RpcError => e
    warn "#{body['type']} from #{message['src']} failed with error #{e.code}: #{e.message}"
    send_reply(message, to_error_reply(e)) if body['msg_id']
  end

  # A code such as 22 says that nothing changed. That is true of the call, but maybe not of its handler.
  def self.to_error_reply(error)
    return { type: 'error', code: error.code, text: error.message } unless error.received?

    text = "raise a new RpcError to pass on the uncaught error #{error.code}, \"#{error.message}\""
    { type: 'error', code: CRASH, text: text }
  end

  def self.send_reply(request, body)
    reply = body.transform_keys(&:to_s)
    reply['in_reply_to'] = request['body']['msg_id'] if request['body']['msg_id']
    send_message(request['src'], reply)
  end
end
