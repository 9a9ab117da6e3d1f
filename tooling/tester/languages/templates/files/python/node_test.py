"""Sends the requests of conversation.json to the node, and compares the replies."""

import json
import subprocess
import unittest
from pathlib import Path

HERE = Path(__file__).parent


class NodeTest(unittest.TestCase):
    def test_conversation(self):
        conversation = json.loads((HERE / "conversation.json").read_text())
        requests = [
            {"src": "c1", "dest": "n1", "body": {**request, "msg_id": number}}
            for number, (request, _) in enumerate(conversation)
        ]
        node = subprocess.run(
            [HERE / "node.py"],
            input="".join(json.dumps(request) + "\n" for request in requests),
            capture_output=True,
            text=True,
            check=True,
        )
        replies = [json.loads(line)["body"] for line in node.stdout.splitlines()]
        expected = [
            {**reply, "in_reply_to": number}
            for number, (_, reply) in enumerate(conversation)
        ]
        self.assertEqual(replies, expected)


unittest.main()
