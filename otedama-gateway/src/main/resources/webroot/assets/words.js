// The words of mining that the pages use, each in a sentence.
import { h } from "./dom.js";
import { fact } from "./parts.js";

const WORDS = {
  Hashrate: "Guesses a second, estimated from shares. It swings around what the machine shows.",
  Share: "A guess that is good enough to prove work. The pool counts shares to divide rewards.",
  "Best share": "The difficulty that the luckiest share reached. One that reaches the network difficulty is a block. Days are those of UTC.",
  Worker: "One machine, named by what follows the dot in its user name.",
  Confirmations: "Blocks on top of a found one. Its coins can be spent only after enough of them.",
  Round: "All work between two blocks of the pool.",
  Effort: "The work that one round took. 100 % is average; less is lucky.",
  Luck: "The other way round, over many rounds. 100 % is average; more is lucky.",
  Orphaned: "The network took another block of that height, so this one pays nothing.",
};

export function words() {
  return h("details", { class: "panel words" }, h("summary", null, "What the words mean"),
    h("dl", { class: "facts" }, Object.entries(WORDS).map(([word, meaning]) => fact(word, meaning))));
}
