#!/usr/bin/env ruby
# frozen_string_literal: true

# A node for Maelstrom's workload txn-rw-register.
require_relative 'maelstrom'

store = {}
lock = Mutex.new # Handlers run concurrently.

serve do |body|
  lock.synchronize do
    next unknown(body) if body['type'] != 'txn'

    done = body['txn'].map do |f, key, value|
      if f == 'r'
        value = store[key]
      else
        store[key] = value
      end
      [f, key, value]
    end
    { type: 'txn_ok', txn: done }
  end
end
