/** Every certificate that `kfs pki` made, as the files say it themselves. */
import type { CertificateSummary } from '../../cluster/services/messages.ts';
import { store, useAnswer } from './runner.ts';

export default function Certificates() {
  // A step may have made or renewed some.
  const { value, problem } = useAnswer({ type: 'certificates' }, store.value.cells);
  if (!value) return <p>{problem}</p>;
  const { certificates, folder } = value;
  if (certificates.length === 0)
    return (
      <p>
        There are no certificates yet. The chapter{' '}
        <a href="/one-machine/roots-of-trust/">Certificate authorities</a> creates them in{' '}
        <code>{folder}</code>.
      </p>
    );
  const due = certificates.filter(each => each.due).length;
  return (
    <>
      <p class="kfs-count">
        {certificates.length} certificates in <code>{folder}</code>
        {due > 0 && ` (${due} due for renewal)`}
      </p>
      {['Certificate authorities', 'Issued certificates'].map((caption, at) => (
        <table class="kfs-table">
          <caption>{caption}</caption>
          <thead>
            <tr>
              {['File', 'Days left', 'Subject and names', 'For', 'Signed by'].map(name => (
                <th scope="col">{name}</th>
              ))}
            </tr>
          </thead>
          <tbody>{certificates.filter(({ isCa }) => Boolean(isCa) === (at === 0)).map(row)}</tbody>
        </table>
      ))}
    </>
  );
}

function row({ file, problem, daysLeft, due, subject, issuer, ...each }: CertificateSummary) {
  const until = new Date(each.notAfter).toLocaleDateString(undefined, { dateStyle: 'medium' });
  const left =
    daysLeft < 0
      ? `expired ${-daysLeft} days ago`
      : `${new Date(each.notBefore) > new Date() ? 'not valid yet' : daysLeft}${due ? ', renew' : ''}`;
  return (
    <tr data-due={due || undefined}>
      <th scope="row" title={`serial ${each.serial}`}>
        <code>{file.split(/(?<=\/)/).map(part => [part, <wbr />])}</code>
      </th>
      {problem ? (
        <td colspan={4} class="kfs-bad">
          can't be read: {problem}
        </td>
      ) : (
        <>
          <td title={`until ${until}`} class={due ? 'kfs-bad' : ''} data-label="Days left">
            {left}
          </td>
          <td>
            {common(subject)}
            <span class="kfs-names">
              {each.names.map(name => (
                <code>{name}</code>
              ))}
            </span>
          </td>
          <td data-label="For">{each.isCa ? 'signing' : each.usages.join(', ')}</td>
          <td data-label="Signed by">{issuer === subject ? 'itself' : common(issuer)}</td>
        </>
      )}
    </tr>
  );
}

/** The common name; the whole subject where there is none. */
const common = (name: string): string => /(?:^|, )CN=([^,]+)/.exec(name)?.[1] ?? name;
