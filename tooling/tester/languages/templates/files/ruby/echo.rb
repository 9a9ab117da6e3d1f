#!/usr/bin/env ruby
# frozen_string_literal: true

# A node for Maelstrom's workload echo.
require_relative 'maelstrom'

serve do |body|
  case body['type']
  when 'echo' then { type: 'echo_ok', echo: body['echo'] }
  else unknown(body)
  end
end
