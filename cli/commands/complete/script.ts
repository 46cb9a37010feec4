/** The library's completion scripts, adapted to shells that have loaded nothing else. */
import { script as printScript } from '@bomb.sh/tab';

/** The library calls a function of the package bash-completion, which joins the words that bash splits at = and :. */
const BASH_WORDS = `if declare -F _get_comp_words_by_ref >/dev/null; then
        _get_comp_words_by_ref -n "=:" cur prev words cword
    else
        read -ra words <<< "\${COMP_LINE:0:COMP_POINT}"
        cur=\${COMP_LINE:0:COMP_POINT}
        cur=\${cur##*[[:space:]]}
    fi`;

const ZSH_INIT = '(( $+functions[compdef] )) || { autoload -Uz compinit && compinit; }\n';

export function completionScript(program: string, shell: string): string {
  const script = logged(() => printScript(shell, 'kfs', program));
  if (shell === 'zsh') return script.replace(/^(?=compdef )/m, () => ZSH_INIT);
  if (shell !== 'bash') return script;
  // Read-only variables would cause errors when ~/.bashrc is loaded a second time.
  return script.replace(/_get_comp_words_by_ref .*/, () => BASH_WORDS).replace(/^readonly /gm, '');
}

/** The library can only print its scripts. */
function logged(print: () => void): string {
  const { log } = console;
  const lines: string[] = [];
  console.log = (line: string) => lines.push(line);
  try {
    print();
  } finally {
    console.log = log;
  }
  return lines.join('\n');
}
