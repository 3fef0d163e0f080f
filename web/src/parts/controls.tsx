// Controls whose state is a parameter of the address.
import type {ComponentChildren, VNode} from "preact";
import {useLayoutEffect, useRef} from "preact/hooks";
import type {Table} from "../api/subscription";
import {choose, linkHere, parameter, type Parameters} from "../route";

type Choices = [value: string, label: string][];

/** The first choice is the default. */
export function Tabs({name, label, choices}: {name: string; label: string; choices: Choices}): VNode {
  const chosen = choices.find(([value]) => value === parameter(name)) ?? choices[0];
  return (
    <nav class="tabs" aria-label={label}>
      {choices.map(([value, text]) => (
        <a key={value} href={linkHere({[name]: value, after: ""})} aria-current={value === chosen?.[0] || undefined}>
          {text}
        </a>
      ))}
    </nav>
  );
}

interface SelectProps {
  name: string;
  label: string;
  choices: Choices;
  value?: string;
  resets?: Parameters;
}

export function Select({name, label, choices, value = parameter(name), resets}: SelectProps): VNode {
  const listed: Choices = choices.some(([each]) => each === value) ? choices : [...choices, [value, value]];
  return (
    <label class="field">
      {label}
      <select value={value} onChange={(event) => choose({[name]: event.currentTarget.value, after: "", ...resets})}>
        {listed.map(([each, text]) => (
          <option key={each} value={each}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

export function named(names: string[]): Choices {
  return names.map((name) => [name, name]);
}

interface SearchProps {
  name: string;
  label: string;
  hint?: string;
  resets?: Parameters;
}

/** Takes effect on Enter, or when it loses the focus. Live updates leave what is being typed alone. */
export function Search({name, label, hint, resets}: SearchProps): VNode {
  const input = useRef<HTMLInputElement>(null);
  const value = parameter(name);
  useLayoutEffect(() => {
    if (input.current) input.current.value = value;
  }, [value]);
  return (
    <label class="field">
      {label}
      <input
        ref={input}
        type="text"
        placeholder={hint}
        spellcheck={false}
        autocapitalize="off"
        maxLength={200}
        onChange={(event) => choose({[name]: event.currentTarget.value.trim(), after: "", ...resets})}
      />
    </label>
  );
}

/** Pages through one view. Of several it says how to get at the rest. */
export function Pager({sources, narrow}: {sources: Table<unknown>[]; narrow?: string}): VNode | null {
  const next = sources.find(({head}) => head?.next)?.head?.next;
  if (sources.length > 1) return next ? <p class="empty">There are more. {narrow}</p> : null;
  if (!next && !parameter("after")) return null;
  return (
    <div class="buttons pager">
      {parameter("after") && (
        <a class="button" href={linkHere({after: ""})}>
          First page
        </a>
      )}
      {next && (
        <a class="button" href={linkHere({after: next})}>
          Next page
        </a>
      )}
    </div>
  );
}

interface PanelProps {
  title: string;
  closes: Parameters;
  children: ComponentChildren;
}

/** The details of what is selected. It takes the focus, and Escape closes it. */
export function Panel({title, closes, children}: PanelProps): VNode {
  const panel = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const opener = document.activeElement as HTMLElement | null;
    const shown = panel.current;
    shown?.focus({preventScroll: true});
    shown?.scrollIntoView({block: "nearest"});
    return () => {
      if (shown?.contains(document.activeElement)) opener?.focus({preventScroll: true});
    };
  }, [title]);
  return (
    <section
      ref={panel}
      class="card panel"
      tabIndex={-1}
      aria-label={title}
      onKeyDown={({key}) => key === "Escape" && choose(closes)}
    >
      <header>
        <h2>{title}</h2>
        <a class="close" href={linkHere(closes)} aria-label="Close">
          ×
        </a>
      </header>
      {children}
    </section>
  );
}

export function Facts({of}: {of: [name: string, value: ComponentChildren][]}): VNode {
  return (
    <dl class="facts">
      {of.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
