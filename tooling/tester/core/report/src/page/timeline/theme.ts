/** Reads the page's colours from its CSS variables, which a canvas cannot refer to. */
import { useEffect, useState } from "preact/hooks";

export type Theme = Readonly<
  Record<"paper" | "ink" | "soft" | "faint" | "hairline" | "life" | "good" | "bad" | "cut" | "hatch", string>
>;

function readTheme(): Theme {
  const style = getComputedStyle(document.documentElement);
  const read = (name: keyof Theme): string => style.getPropertyValue(`--${name}`).trim();
  return {
    paper: read("paper"),
    ink: read("ink"),
    soft: read("soft"),
    faint: read("faint"),
    hairline: read("hairline"),
    life: read("life"),
    good: read("good"),
    bad: read("bad"),
    cut: read("cut"),
    hatch: read("hatch"),
  };
}

/** Returns the colours, and rerenders when the user switches between light and dark mode. */
export function useTheme(): Theme {
  const [theme, setTheme] = useState(readTheme);
  useEffect(() => {
    const darkMode = matchMedia("(prefers-color-scheme: dark)");
    const onChange = (): void => setTheme(readTheme());
    darkMode.addEventListener("change", onChange);
    return () => darkMode.removeEventListener("change", onChange);
  }, []);
  return theme;
}
