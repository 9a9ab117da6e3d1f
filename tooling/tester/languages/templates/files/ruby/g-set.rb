#!/usr/bin/env ruby
# frozen_string_literal: true

# A node for Maelstrom's workload g-set.
require_relative 'maelstrom'

elements = []
lock = Mutex.new # Handlers run concurrently.

serve do |body|
  lock.synchronize do
    case body['type']
    when 'add'
      elements << body['element']
      $peers.each { |peer| send_message(peer, { type: 'gossip', element: body['element'] }) }
      { type: 'add_ok' }
    when 'gossip'
      elements << body['element']
      nil
    when 'read' then { type: 'read_ok', value: elements.dup }
    else unknown(body)
    end
  end
end
