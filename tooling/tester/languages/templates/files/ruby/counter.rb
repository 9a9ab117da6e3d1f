#!/usr/bin/env ruby
# frozen_string_literal: true

# A node for Maelstrom's workloads g-counter and pn-counter.
require_relative 'maelstrom'

total = 0
lock = Mutex.new # Handlers run concurrently.

serve do |body|
  lock.synchronize do
    case body['type']
    when 'add'
      total += body['delta']
      $peers.each { |peer| send_message(peer, { type: 'gossip', delta: body['delta'] }) }
      { type: 'add_ok' }
    when 'gossip'
      total += body['delta']
      nil
    when 'read' then { type: 'read_ok', value: total }
    else unknown(body)
    end
  end
end
