/** Echo nodes in Python. */

export const ECHO = `import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": "init_ok"} if body["type"] == "init" else {"type": "echo_ok", "echo": body["echo"]}
    reply["in_reply_to"] = body["msg_id"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
`;

export const WRONG_ECHO = ECHO.replace('body["echo"]', '"wrong"');

export const NEEDS_PROCESSES = 'import subprocess\nsubprocess.run(["true"])\n';
