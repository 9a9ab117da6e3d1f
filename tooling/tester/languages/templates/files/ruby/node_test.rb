# frozen_string_literal: true

# Sends the requests of conversation.json to the node, one at a time, and compares the replies.
require 'json'
require 'open3'

conversation = JSON.parse(File.read(File.join(__dir__, 'conversation.json')))
Open3.popen2('./node.rb', chdir: __dir__) do |stdin, stdout|
  conversation.each_with_index do |(request, reply), number|
    stdin.puts JSON.generate({ src: 'c1', dest: 'n1', body: request.merge('msg_id' => number) })
    actual = JSON.parse(stdout.readline)['body']
    expected = reply.merge('in_reply_to' => number)
    abort "expected #{expected}\nbut got  #{actual}" if actual != expected
  end
end
puts 'The node replies as expected.'
