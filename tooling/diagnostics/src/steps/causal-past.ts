import {
  bodyField,
  findDisturbance,
  isService,
  Journal,
  printExactJson,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";

/** The messages of one type on one link that met the same fate form a series. A service has one for each key. */
export function nameSeries(run: Run, message: SendEvent): string {
  const { src, dest } = message;
  const call = isService(src) ? (Journal.of(run).requestOf(message) ?? message) : message;
  const key = isService(call.dest) ? printExactJson(bodyField(call, "key") ?? null) : "";
  return `${src} ${dest} ${typeOf(message)} ${key} ${findDisturbance(run, message)?.kind}`;
}
