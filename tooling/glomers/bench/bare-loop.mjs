// The least that an echo node must do: no library, no validation, and one write for each chunk of input.
let unfinishedLine = "";
process.stdin.setEncoding("utf8").on("data", (chunk) => {
  const lines = (unfinishedLine + chunk).split("\n");
  unfinishedLine = lines.pop();
  let output = "";
  for (const line of lines) {
    const { src, dest, body } = JSON.parse(line);
    const type = body.type === "init" ? "init_ok" : "echo_ok";
    const reply = { type, echo: body.echo, in_reply_to: body.msg_id };
    output += `${JSON.stringify({ src: dest, dest: src, body: reply })}\n`;
  }
  process.stdout.write(output);
});
