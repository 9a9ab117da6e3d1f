// Holds since release 0f13afb5a.
/** Payloads stay mutable for those who receive, build or wrap them. */
import {
  type Contract,
  type Definition,
  type Handler,
  type Handlers,
  message,
  Node,
  type RequestOf,
  type SchemaDefinition,
  type StandardSchema,
} from "@gossip-glomers/protocol";

declare const node: Node;

interface Values {
  values: number[];
}
const swap = message<Values, Values>("swap");

export async function mutate(handler: Handler<typeof swap>, request: RequestOf<typeof swap>): Promise<void> {
  request.values.push(1);
  (await node.rpc("n1", swap, request)).values.push(1);
  node.serve(
    { swap, again: swap },
    {
      swap: handler,
      async again(received, context) {
        (await handler(received, context)).values.push(1);
        (await this.swap(received, context)).values.push(1);
        return received;
      },
    },
  );
}

type List = [number, List] | null;
type Nested = number | Nested[];
type Expression = number | ["+", ...Expression[]] | ["-", Expression, Expression];

export function sendRecursiveTypes(payload: { list: List; nested: Nested; expression: Expression }): void {
  const definition = message<typeof payload, typeof payload>("recursive");
  node.send("n1", definition, payload);
  node.on(definition, () => payload);
}

export function defineGenerically<Request extends object, Reply extends object>(
  request: Request,
  handler: Handler<Definition<Request, Reply>>,
  compute: (request: Request) => Values,
): Promise<Reply> {
  const definition = message<Request, Reply>("generic");
  node.on(definition, handler);
  node.on(message<Request, Values>("compute"), (received) => compute(received));
  return node.rpc("n1", definition, request);
}

export const definitions = [swap];
definitions.push(message<Values, Values>("other", { replyType: "done" }));

export class CountingNode extends Node {
  override send<Request extends object, Reply extends object>(
    dest: string,
    definition: Definition<Request, Reply>,
    payload: Request,
  ): void {
    super.send(dest, definition, payload);
  }
  override on<D extends Definition<object, object>>(definition: D, handler: Handler<D>): void {
    super.on<D>(definition, handler);
  }
  override serve<C extends Contract>(contract: C, handlers: Handlers<C>): void {
    super.serve(contract, handlers);
  }
}

export async function callWithSchema<Payload extends object>(
  schema: StandardSchema<Payload>,
  payload: Payload,
): Promise<Payload> {
  const definition = message("mirror", { request: schema, reply: schema });
  const declared: SchemaDefinition<Payload, Payload, Payload, Payload> = definition;
  node.send("n1", declared, payload);
  const reply = await node.rpc("n1", definition, payload);
  return node.rpc("n1", definition, reply);
}
