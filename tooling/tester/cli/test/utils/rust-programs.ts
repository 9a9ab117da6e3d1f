/** Echo nodes in Rust, and helpers to check which source lines a run cites. */
import { join } from "node:path";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { readStoredText } from "./glomers.ts";
import { canTest } from "./languages.ts";

export const MANIFEST = '[package]\nname = "echo"\nversion = "0.1.0"\nedition = "2021"\n';

export const ECHO = String.raw`fn field<'a>(message: &'a str, name: &str) -> Option<&'a str> {
    message.split_once(&format!("\"{name}\":"))?.1.split([',', '}']).next()
}

fn main() {
    // start
    for line in std::io::stdin().lines() {
        let request = line.unwrap();
        let fields = match field(&request, "echo") {
            Some(echo) => format!(r#""type":"echo_ok","echo":{echo}"#),
            None => r#""type":"init_ok""#.to_string(),
        };
        let [src, dest, id] = ["dest", "src", "msg_id"].map(|name| field(&request, name).unwrap());
        println!(r#"{{"src":{src},"dest":{dest},"body":{{"in_reply_to":{id},{fields}}}}}"#);
    }
}
`;

/** This node fails at its first reply, so even a real-time run ends there. */
export const WRONG_ECHO = ECHO.replace("{echo}", '"wrong"');

export const isSupported = canTest("cargo") && process.platform === "linux" && process.arch === "x64";

export function createCrate(main: string, files: Files = {}): string {
  return createProject({ "Cargo.toml": MANIFEST, "src/main.rs": main, ...files });
}

/** Returns `file:line` for the line with this label. */
export function locate(label: string, sources: Readonly<Record<string, string>>): string {
  for (const [file, text] of Object.entries(sources)) {
    const index = text.split("\n").findIndex((line) => line.endsWith(`// <${label}>`));
    if (index >= 0) return `${file}:${index + 1}`;
  }
  throw new Error(`No line has the label ${label}.`);
}

/** Lists each type of message that n0 has sent in the project's latest run, with its line. */
export function listSenders(project: string): string[] {
  const lines = readStoredText(join(project, "store/latest/trace.jsonl")).trim().split("\n");
  const sends = lines
    .map((line) => JSON.parse(line))
    .filter(({ kind, src }) => kind === "send" && src === "n0");
  const senders = sends.map(
    ({ body, source }) => `${body.type} ${source ? `${source.file}:${source.line}` : "none"}`,
  );
  return [...new Set(senders)];
}
