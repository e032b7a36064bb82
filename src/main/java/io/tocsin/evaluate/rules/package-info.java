/**
 * Reads and checks rule files, limit tables and routing tables. This package knows the text of rules and not their
 * sessions, so it may import only {@code model} and {@code evaluate.routes}.
 *
 * <h2>Rule files</h2>
 *
 * <ul>
 *   <li>{@link RuleFolderListing} decides which files are read, and {@link UnreadFiles} warns about the others.
 *   <li>{@link DrlFiles} parses and checks the DRL of a folder. {@link ConstraintReader} gives each constraint a
 *       {@link ConstraintTree}, which windows, inputs and checks walk.
 *   <li>{@link RuleLint} calls the checks that find errors and warnings, such as {@link PatternCheck}.
 *       {@link ForbiddenCode} lists what a rule may not call.
 *   <li>{@link Alternatives} tells users what to write instead of a refused form. {@link RuleAttributes} checks
 *       attributes and annotations.
 *   <li>{@link RuleFunctions} finds functions and constants, and {@link FunctionCheck} checks what they contain.
 *   <li>{@link CompilerInput} makes the text that the compiler gets, and {@link DrlRewriter} rewrites the aggregates in
 *       it.
 *   <li>{@link RuleInputs} reads from a rule which readings it needs, and {@link ReadMetrics} which metrics any rule reads.
 * </ul>
 *
 * <h2>Tables</h2>
 *
 * <ul>
 *   <li>{@link CsvReader} reads the separators and quotes of spreadsheets, and {@link CsvNumber} their numbers.
 *   <li>{@link LimitTable} reads a limit table, {@link LimitColumns} has its columns, and {@link LimitRowParser} reads their cells.
 *   <li>{@link NodeRows} decides which row applies to a node, and {@link LimitDrl} writes the rules that evaluate rows.
 *   <li>{@link LimitUnit} reads sizes and durations, {@link RowMessage} words a row's alert, and {@link AbsenceDrl} has the rules
 *       for the direction {@code absent}.
 *   <li>{@link NodePattern} matches patterns such as {@code db-*}, also for transient nodes and the nodes of a recovery
 *       action.
 *   <li>{@link RouteColumn} has the columns of a routing table. {@link RouteRowParser} reads their cells, and
 *       {@link RouteFiles} checks across rows.
 *   <li>{@link ExceptionFiles} reads tables of exceptions, {@link ExceptionCheck} compares them with the rules, and
 *       {@link ExceptionAdvice} writes rows for {@code tune}. {@link LimitMarks} compiles {@code limit(85)}.
 * </ul>
 */
package io.tocsin.evaluate.rules;
