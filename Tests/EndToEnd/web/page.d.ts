// The types that the page's sources name in their comments. `check-types` generates the rest of `API`.

declare namespace API {
    // A part of a path that is only known at run time is a parameter, or else anything.
    type Step<Node, Part extends string> = Record<never, never> extends Record<Part, 0>
        ? ("{}" extends keyof Node ? Node["{}"] : any)
        : Part extends keyof Node ? Node[Part]
        : "{}" extends keyof Node ? Node["{}"]
        : never;
    type Find<Node, Path extends string> = 0 extends 1 & Node ? any
        : string extends Path ? any
        : Path extends `${infer Part}/${infer Rest}` ? Find<Step<Node, Part>, Rest>
        : Step<Node, Path>;
    type Operation<Method extends string, Path extends string> = Path extends
        `${infer Plain}?${string}` ? Operation<Method, Plain>
        : Find<Routes, `${Path}/${Method}`>;

    // A request to a route of docs/openapi.json. Its path, its body and the use of its response are checked.
    type Call = <Method extends string, Path extends string>(
        method: Method,
        path: Path & ([Operation<Method, Path>] extends [never] ? "a known route" : unknown),
        body?: Operation<Method, Path>["body"],
    ) => Promise<Operation<Method, Path>["response"]>;
}

// The element for a selector such as "button.primary".
type ElementFor<Selector extends string> = Selector extends `${infer Tag}.${string}` ? ElementFor<Tag>
    : Selector extends keyof HTMLElementTagNameMap ? HTMLElementTagNameMap[Selector]
    : any;

// Only the markup knows what kind of element these are.
interface ParentNode {
    querySelector(selectors: string): any;
    querySelectorAll(selectors: string): NodeListOf<any>;
}
interface EventTarget {
    closest(selectors: string): any;
    matches(selectors: string): boolean;
}
interface Element extends HTMLOrSVGElement {}

// Debian's libraries define these.
declare var CodeMirror: any, DOMPurify: any, marked: any, Prism: any;

// The functions of `base/messages.js` need a value for each placeholder of their text.
type Placeholder<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholder<Rest> : never;
type Values<Name extends string> = [Name] extends [never] ? [values?: object] : [values: Record<Name, any> & Record<string, any>];
type Translate<Result> = <Text extends string>(text: Text, ...values: Values<Placeholder<Text>>) => Result;
type TranslatePlural = <Text extends string>(
    count: number,
    one: string,
    other: Text,
    ...values: Values<Exclude<Placeholder<Text>, "count">>
) => string;
