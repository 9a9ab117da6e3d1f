#!/usr/bin/env ruby
# frozen_string_literal: true

# A node for Maelstrom's workload unique-ids.
require_relative 'maelstrom'

count = 0
lock = Mutex.new # Handlers run concurrently.

serve do |body|
  lock.synchronize do
    case body['type']
    when 'generate'
      count += 1
      { type: 'generate_ok', id: "#{$id}-#{count}" }
    else unknown(body)
    end
  end
end
