#!/usr/bin/env ruby
# frozen_string_literal: true

# A node for Maelstrom's workload kafka.
require_relative 'maelstrom'

logs = {} # the offset of a message is its index
committed = {}
lock = Mutex.new # Handlers run concurrently.

serve do |body|
  lock.synchronize do
    case body['type']
    when 'send'
      log = (logs[body['key']] ||= [])
      log << body['msg']
      { type: 'send_ok', offset: log.size - 1 }
    when 'poll'
      known = body['offsets'].select { |key, _| logs.key?(key) }
      msgs = known.to_h { |key, first| [key, (first...logs[key].size).map { |offset| [offset, logs[key][offset]] }] }
      { type: 'poll_ok', msgs: msgs }
    when 'commit_offsets'
      committed.merge!(body['offsets'])
      { type: 'commit_offsets_ok' }
    when 'list_committed_offsets'
      { type: 'list_committed_offsets_ok', offsets: committed.slice(*body['keys']) }
    else unknown(body)
    end
  end
end
