#!/usr/bin/env ruby
# frozen_string_literal: true

# A node for Maelstrom's workload broadcast.
require_relative 'maelstrom'

messages = []
lock = Mutex.new # Handlers run concurrently.

serve do |body|
  lock.synchronize do
    case body['type']
    when 'broadcast'
      messages << body['message']
      $peers.each { |peer| send_message(peer, { type: 'gossip', message: body['message'] }) }
      { type: 'broadcast_ok' }
    when 'gossip'
      messages << body['message']
      nil
    when 'read' then { type: 'read_ok', messages: messages.dup }
    when 'topology' then { type: 'topology_ok' }
    else unknown(body)
    end
  end
end
