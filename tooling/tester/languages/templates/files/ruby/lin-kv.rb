#!/usr/bin/env ruby
# frozen_string_literal: true

# A node for Maelstrom's workload lin-kv.
require_relative 'maelstrom'

store = {}
lock = Mutex.new # Handlers run concurrently.

serve do |body|
  lock.synchronize do
    key = body['key']
    case body['type']
    when 'write'
      store[key] = body['value']
      { type: 'write_ok' }
    when 'read', 'cas'
      next { type: 'error', code: 20, text: 'no such key' } unless store.key?(key)
      next { type: 'read_ok', value: store[key] } if body['type'] == 'read'
      next { type: 'error', code: 22, text: 'it has another value' } if store[key] != body['from']

      store[key] = body['to']
      { type: 'cas_ok' }
    else unknown(body)
    end
  end
end
