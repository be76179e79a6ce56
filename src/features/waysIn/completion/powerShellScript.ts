import { spellingsOf } from '../../../base/text/commandNames';
import { powerShellQuote } from '../../../base/text/powerShell';

/**
 * The completion script for PowerShell 5.1 and 7. It starts Node itself for each Tab. A call of `kafka-lab` would
 * depend on the execution policy and the code page, and would change $LASTEXITCODE. If the script offers nothing,
 * PowerShell offers file names.
 */
export function powerShellScript(commands: readonly string[], launcher: string): string {
  const names = commands.flatMap((name) => [...spellingsOf(name), `${name}.cmd`]).map(powerShellQuote);
  return String.raw`# kafka-lab completion powershell | Out-String | Invoke-Expression
Register-ArgumentCompleter -Native -CommandName (${names.join(',')} | ForEach-Object {
  $_; ".\$_"; "bin\windows\$_"; ".\bin\windows\$_"
}) -ScriptBlock {
  param($replaced, $command, $cursor)
  $words = @()
  $current = ''
  foreach ($element in $command.CommandElements) {
    $extent = $element.Extent
    if ($extent.StartOffset -ge $cursor) { break }
    if ($extent.EndOffset -ge $cursor) { $current = $extent.Text.Substring(0, $cursor - $extent.StartOffset) }
    else { $words += $extent.Text }
  }
  $words[0] = $words[0] -replace '^.*[\\/]' -replace '\.cmd\W?$'
  # Without quotes and other special characters, the line fits between the quotes below.
  $plain = @($words + $current) -replace '^[''"]|[''"]$' -replace '[^\w.,:=@/+-]', '_'
  $start = New-Object Diagnostics.ProcessStartInfo
  $start.FileName = @(Get-Command node -CommandType Application)[0].Path
  $start.Arguments = '"{0}" complete --line "{1}"' -f ${powerShellQuote(launcher)}, ($plain -join ' ')
  $start.WorkingDirectory = $ExecutionContext.SessionState.Path.CurrentFileSystemLocation.ProviderPath
  $start.UseShellExecute = $false
  $start.RedirectStandardOutput = $true
  $start.RedirectStandardError = $true
  $start.StandardOutputEncoding = [Text.Encoding]::UTF8
  $node = [Diagnostics.Process]::Start($start)
  $lines = $node.StandardOutput.ReadToEnd() -split '\r?\n'
  $node.Dispose()
  # In a list with commas, PowerShell replaces only the last item.
  $kept = [Math]::Max(0, $current.Length - "$replaced".Length)
  foreach ($line in $lines) {
    $text, $description = $line -split '\t', 2
    if ($text -eq '*' -or $text.Length -le $kept) { continue }
    $text = $text.Substring($kept)
    if (-not $description) { $description = $text }
    [Management.Automation.CompletionResult]::new($text, $text, 'ParameterValue', $description)
  }
}`;
}
