import type { ComponentChildren, JSX } from "preact";
import { useErrorBoundary, useState } from "preact/hooks";

interface Props {
  /** The subject of the notice, such as "The timeline". */
  readonly name: string;
  readonly children: ComponentChildren;
}

/**
 * Replaces a part of the page that throws with a notice, so that the other parts still appear. It tries again
 * when it gets new children, because another case or run may be fine.
 */
export function ErrorBoundary({ name, children }: Props): JSX.Element {
  const [failure, setFailure] = useState<{ error: unknown; children: ComponentChildren } | null>(null);
  useErrorBoundary((error) => {
    reportError(error);
    setFailure({ error, children });
  });
  if (failure === null || failure.children !== children) return <>{children}</>;
  return <FailureNotice name={name} error={failure.error} />;
}

export function FailureNotice({
  name,
  error,
}: {
  readonly name: string;
  readonly error: unknown;
}): JSX.Element {
  return (
    <p class="after bad failure-notice">
      {name} could not be shown. {String(error)}
    </p>
  );
}
