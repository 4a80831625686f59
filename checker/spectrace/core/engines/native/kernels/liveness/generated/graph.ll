; made from 1542ada04e190a14a364613f1a7ce0ce947941bab6c98c2b6b22f6560f6a7c04
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define i64 @evaluate_cases(ptr readonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6, ptr readonly %7, i64 %8, i64 %9, ptr writeonly %10, i64 %11, i64 %12) nounwind {
  %14 = icmp slt i64 %11, 1
  br i1 %14, label %99, label %15
15:
  %16 = getelementptr i8, ptr %0, i64 392
  %17 = getelementptr i8, ptr %0, i64 64
  %18 = icmp slt i64 %8, 1
  %19 = icmp slt i64 %9, 1
  %20 = shl i64 3, %4
  %21 = inttoptr i64 %3 to ptr
  br label %24
22:
  %23 = icmp eq i64 %26, %11
  br i1 %23, label %99, label %24
24:
  %25 = phi i64 [ 0, %15 ], [ %26, %22 ]
  %26 = add nuw nsw i64 %25, 1
  %27 = load i64, ptr %16, align 8
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %31, label %99
31:
  %32 = load i64, ptr %17, align 8
  %33 = load i64, ptr %0, align 8
  %34 = add nsw i64 %25, %2
  %35 = shl i64 %34, 3
  %36 = mul i64 %35, %33
  %37 = add nsw i64 %36, %32
  %38 = icmp slt i64 %33, 4
  br i1 %38, label %50, label %39
39:
  %40 = phi i64 [ %48, %39 ], [ 4, %31 ]
  %41 = phi i64 [ %40, %39 ], [ 0, %31 ]
  %42 = shl nsw i64 %41, 3
  %43 = add nsw i64 %42, %37
  %44 = add nsw i64 %42, %5
  %45 = inttoptr i64 %43 to ptr
  %46 = load <4 x i64>, ptr %45, align 8
  %47 = inttoptr i64 %44 to ptr
  store <4 x i64> %46, ptr %47, align 8
  %48 = add nuw nsw i64 %40, 4
  %49 = icmp sgt i64 %48, %33
  br i1 %49, label %50, label %39
50:
  %51 = phi i64 [ 0, %31 ], [ %40, %39 ]
  %52 = and i64 %33, 2
  %53 = icmp eq i64 %52, 0
  br i1 %53, label %62, label %54
54:
  %55 = shl nsw i64 %51, 3
  %56 = add nsw i64 %55, %37
  %57 = add nsw i64 %55, %5
  %58 = inttoptr i64 %56 to ptr
  %59 = load <2 x i64>, ptr %58, align 8
  %60 = inttoptr i64 %57 to ptr
  store <2 x i64> %59, ptr %60, align 8
  %61 = or disjoint i64 %51, 2
  br label %62
62:
  %63 = phi i64 [ %61, %54 ], [ %51, %50 ]
  %64 = and i64 %33, 1
  %65 = icmp eq i64 %64, 0
  br i1 %65, label %79, label %66
66:
  %67 = shl i64 %63, 3
  %68 = add i64 %67, %37
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = add i64 %67, %5
  %72 = inttoptr i64 %71 to ptr
  store i64 %70, ptr %72, align 8
  br label %79
73:
  %74 = tail call i64 %21(i64 %5, i64 0, i64 %20)
  %75 = ashr i64 %74, %4
  %76 = getelementptr i8, ptr %82, i64 %84
  %77 = trunc i64 %75 to i8
  store i8 %77, ptr %76, align 1
  %78 = icmp eq i64 %8, %85
  br i1 %78, label %22, label %83
79:
  br i1 %18, label %22, label %80
80:
  %81 = mul i64 %25, %12
  %82 = getelementptr i8, ptr %10, i64 %81
  br label %83
83:
  %84 = phi i64 [ 0, %80 ], [ %85, %73 ]
  %85 = add nuw nsw i64 %84, 1
  br i1 %19, label %73, label %86
86:
  %87 = mul i64 %84, %9
  %88 = getelementptr i64, ptr %7, i64 %87
  br label %89
89:
  %90 = phi i64 [ 0, %86 ], [ %91, %89 ]
  %91 = add nuw nsw i64 %90, 1
  %92 = add nsw i64 %90, %6
  %93 = getelementptr i64, ptr %88, i64 %90
  %94 = load i64, ptr %93, align 8
  %95 = shl i64 %92, 3
  %96 = add i64 %95, %5
  %97 = inttoptr i64 %96 to ptr
  store i64 %94, ptr %97, align 8
  %98 = icmp eq i64 %9, %91
  br i1 %98, label %73, label %89
99:
  %100 = phi i64 [ %11, %13 ], [ %25, %24 ], [ %11, %22 ]
  ret i64 %100
}
define internal fastcc void @merge_successors_0(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = getelementptr i8, ptr %1, i64 136
  %7 = load i64, ptr %6, align 8
  %8 = shl nsw i64 %4, 3
  %9 = add nsw i64 %7, %8
  %10 = getelementptr i8, ptr %1, i64 120
  %11 = load i64, ptr %10, align 8
  %12 = getelementptr i8, ptr %1, i64 8
  %13 = load i64, ptr %12, align 8
  %14 = getelementptr i8, ptr %1, i64 128
  %15 = load i64, ptr %14, align 8
  %16 = inttoptr i64 %11 to ptr
  %17 = tail call i64 %16(i64 %13, i64 %7, i64 %15)
  %18 = icmp slt i64 %3, 1
  br i1 %18, label %244, label %19
19:
  %20 = getelementptr i8, ptr %1, i64 48
  %21 = icmp sgt i64 %4, 3
  %22 = and i64 %4, 2
  %23 = icmp eq i64 %22, 0
  %24 = and i64 %4, 1
  %25 = icmp eq i64 %24, 0
  %26 = tail call i64 @llvm.usub.sat.i64(i64 %4, i64 12)
  %27 = icmp sgt i64 %26, 0
  %28 = shl nsw i64 %26, 3
  %29 = sub nsw i64 %4, %26
  %30 = add nsw i64 %29, -4
  %31 = shl i64 %30, 2
  %32 = and i64 %31, -8
  %33 = shl i64 %30, 3
  %34 = inttoptr i64 %9 to ptr
  %35 = inttoptr i64 %7 to ptr
  %36 = add nsw i64 %9, %28
  %37 = add nsw i64 %7, %28
  %38 = inttoptr i64 %36 to ptr
  %39 = add i64 %36, %32
  %40 = inttoptr i64 %39 to ptr
  %41 = add i64 %36, %33
  %42 = inttoptr i64 %41 to ptr
  %43 = inttoptr i64 %37 to ptr
  %44 = add i64 %37, %32
  %45 = inttoptr i64 %44 to ptr
  %46 = add i64 %37, %33
  %47 = inttoptr i64 %46 to ptr
  %48 = icmp slt i64 %4, 4
  br label %247
49:
  br i1 %27, label %50, label %83
50:
  %51 = phi i64 [ %80, %50 ], [ 0, %49 ]
  %52 = phi i64 [ %81, %50 ], [ 0, %49 ]
  %53 = shl nsw i64 %52, 3
  %54 = add nsw i64 %53, %253
  %55 = add nsw i64 %53, %254
  %56 = inttoptr i64 %54 to ptr
  %57 = load <4 x i64>, ptr %56, align 8
  %58 = add i64 %54, 32
  %59 = inttoptr i64 %58 to ptr
  %60 = load <4 x i64>, ptr %59, align 8
  %61 = add i64 %54, 64
  %62 = inttoptr i64 %61 to ptr
  %63 = load <4 x i64>, ptr %62, align 8
  %64 = inttoptr i64 %55 to ptr
  %65 = load <4 x i64>, ptr %64, align 8
  %66 = add i64 %55, 32
  %67 = inttoptr i64 %66 to ptr
  %68 = load <4 x i64>, ptr %67, align 8
  %69 = add i64 %55, 64
  %70 = inttoptr i64 %69 to ptr
  %71 = load <4 x i64>, ptr %70, align 8
  %72 = icmp ne <4 x i64> %57, %65
  %73 = icmp ne <4 x i64> %60, %68
  %74 = or <4 x i1> %72, %73
  %75 = icmp ne <4 x i64> %63, %71
  %76 = or <4 x i1> %74, %75
  %77 = bitcast <4 x i1> %76 to i4
  %78 = icmp ne i4 %77, 0
  %79 = zext i1 %78 to i64
  %80 = or i64 %51, %79
  %81 = add nuw nsw i64 %52, 12
  %82 = icmp slt i64 %81, %26
  br i1 %82, label %50, label %83
83:
  %84 = phi i64 [ 0, %49 ], [ %80, %50 ]
  %85 = add nsw i64 %253, %28
  %86 = add nsw i64 %254, %28
  %87 = inttoptr i64 %85 to ptr
  %88 = load <4 x i64>, ptr %87, align 8
  %89 = add i64 %85, %32
  %90 = inttoptr i64 %89 to ptr
  %91 = load <4 x i64>, ptr %90, align 8
  %92 = add i64 %85, %33
  %93 = inttoptr i64 %92 to ptr
  %94 = load <4 x i64>, ptr %93, align 8
  %95 = inttoptr i64 %86 to ptr
  %96 = load <4 x i64>, ptr %95, align 8
  %97 = add i64 %86, %32
  %98 = inttoptr i64 %97 to ptr
  %99 = load <4 x i64>, ptr %98, align 8
  %100 = add i64 %86, %33
  %101 = inttoptr i64 %100 to ptr
  %102 = load <4 x i64>, ptr %101, align 8
  %103 = icmp ne <4 x i64> %88, %96
  %104 = icmp ne <4 x i64> %91, %99
  %105 = or <4 x i1> %103, %104
  %106 = icmp ne <4 x i64> %94, %102
  %107 = or <4 x i1> %105, %106
  %108 = bitcast <4 x i1> %107 to i4
  %109 = icmp ne i4 %108, 0
  %110 = zext i1 %109 to i64
  %111 = or i64 %84, %110
  br label %255
112:
  br i1 %23, label %121, label %113
113:
  %114 = inttoptr i64 %253 to ptr
  %115 = load <2 x i64>, ptr %114, align 8
  %116 = inttoptr i64 %254 to ptr
  %117 = load <2 x i64>, ptr %116, align 8
  %118 = icmp ne <2 x i64> %115, %117
  %119 = bitcast <2 x i1> %118 to i2
  %120 = zext i2 %119 to i64
  br label %121
121:
  %122 = phi i64 [ 16, %113 ], [ 0, %112 ]
  %123 = phi i64 [ %120, %113 ], [ 0, %112 ]
  br i1 %25, label %255, label %124
124:
  %125 = add i64 %122, %253
  %126 = inttoptr i64 %125 to ptr
  %127 = load i64, ptr %126, align 8
  %128 = add i64 %122, %254
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = icmp ne i64 %127, %130
  %132 = zext i1 %131 to i64
  %133 = or i64 %123, %132
  br label %255
134:
  %135 = load i64, ptr %10, align 8
  %136 = load i64, ptr %14, align 8
  %137 = inttoptr i64 %135 to ptr
  %138 = tail call i64 %137(i64 %253, i64 %9, i64 %136)
  br i1 %21, label %139, label %190
139:
  br i1 %27, label %140, label %173
140:
  %141 = phi i64 [ %170, %140 ], [ 0, %139 ]
  %142 = phi i64 [ %171, %140 ], [ 0, %139 ]
  %143 = shl nsw i64 %142, 3
  %144 = add nsw i64 %143, %9
  %145 = add nsw i64 %143, %7
  %146 = inttoptr i64 %144 to ptr
  %147 = load <4 x i64>, ptr %146, align 8
  %148 = add i64 %144, 32
  %149 = inttoptr i64 %148 to ptr
  %150 = load <4 x i64>, ptr %149, align 8
  %151 = add i64 %144, 64
  %152 = inttoptr i64 %151 to ptr
  %153 = load <4 x i64>, ptr %152, align 8
  %154 = inttoptr i64 %145 to ptr
  %155 = load <4 x i64>, ptr %154, align 8
  %156 = add i64 %145, 32
  %157 = inttoptr i64 %156 to ptr
  %158 = load <4 x i64>, ptr %157, align 8
  %159 = add i64 %145, 64
  %160 = inttoptr i64 %159 to ptr
  %161 = load <4 x i64>, ptr %160, align 8
  %162 = icmp ne <4 x i64> %147, %155
  %163 = icmp ne <4 x i64> %150, %158
  %164 = or <4 x i1> %162, %163
  %165 = icmp ne <4 x i64> %153, %161
  %166 = or <4 x i1> %164, %165
  %167 = bitcast <4 x i1> %166 to i4
  %168 = icmp ne i4 %167, 0
  %169 = zext i1 %168 to i64
  %170 = or i64 %141, %169
  %171 = add nuw nsw i64 %142, 12
  %172 = icmp slt i64 %171, %26
  br i1 %172, label %140, label %173
173:
  %174 = phi i64 [ 0, %139 ], [ %170, %140 ]
  %175 = load <4 x i64>, ptr %38, align 8
  %176 = load <4 x i64>, ptr %40, align 8
  %177 = load <4 x i64>, ptr %42, align 8
  %178 = load <4 x i64>, ptr %43, align 8
  %179 = load <4 x i64>, ptr %45, align 8
  %180 = load <4 x i64>, ptr %47, align 8
  %181 = icmp ne <4 x i64> %175, %178
  %182 = icmp ne <4 x i64> %176, %179
  %183 = or <4 x i1> %181, %182
  %184 = icmp ne <4 x i64> %177, %180
  %185 = or <4 x i1> %183, %184
  %186 = bitcast <4 x i1> %185 to i4
  %187 = icmp ne i4 %186, 0
  %188 = zext i1 %187 to i64
  %189 = or i64 %174, %188
  br label %258
190:
  br i1 %23, label %197, label %191
191:
  %192 = load <2 x i64>, ptr %34, align 8
  %193 = load <2 x i64>, ptr %35, align 8
  %194 = icmp ne <2 x i64> %192, %193
  %195 = bitcast <2 x i1> %194 to i2
  %196 = zext i2 %195 to i64
  br label %197
197:
  %198 = phi i64 [ 16, %191 ], [ 0, %190 ]
  %199 = phi i64 [ %196, %191 ], [ 0, %190 ]
  br i1 %25, label %258, label %200
200:
  %201 = add i64 %198, %9
  %202 = inttoptr i64 %201 to ptr
  %203 = load i64, ptr %202, align 8
  %204 = add i64 %198, %7
  %205 = inttoptr i64 %204 to ptr
  %206 = load i64, ptr %205, align 8
  %207 = icmp ne i64 %203, %206
  %208 = zext i1 %207 to i64
  %209 = or i64 %199, %208
  br label %258
210:
  %211 = load i64, ptr %12, align 8
  br label %212
212:
  %213 = phi i64 [ %211, %210 ], [ %9, %258 ]
  br i1 %48, label %225, label %214
214:
  %215 = phi i64 [ %223, %214 ], [ 4, %212 ]
  %216 = phi i64 [ %215, %214 ], [ 0, %212 ]
  %217 = shl nsw i64 %216, 3
  %218 = add nsw i64 %217, %213
  %219 = add nsw i64 %217, %253
  %220 = inttoptr i64 %218 to ptr
  %221 = load <4 x i64>, ptr %220, align 8
  %222 = inttoptr i64 %219 to ptr
  store <4 x i64> %221, ptr %222, align 8
  %223 = add nuw nsw i64 %215, 4
  %224 = icmp sgt i64 %223, %4
  br i1 %224, label %225, label %214
225:
  %226 = phi i64 [ 0, %212 ], [ %215, %214 ]
  br i1 %23, label %235, label %227
227:
  %228 = shl nsw i64 %226, 3
  %229 = add nsw i64 %228, %213
  %230 = add nsw i64 %228, %253
  %231 = inttoptr i64 %229 to ptr
  %232 = load <2 x i64>, ptr %231, align 8
  %233 = inttoptr i64 %230 to ptr
  store <2 x i64> %232, ptr %233, align 8
  %234 = or disjoint i64 %226, 2
  br label %235
235:
  %236 = phi i64 [ %234, %227 ], [ %226, %225 ]
  br i1 %25, label %245, label %237
237:
  %238 = shl i64 %236, 3
  %239 = add i64 %238, %213
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = add i64 %238, %253
  %243 = inttoptr i64 %242 to ptr
  store i64 %241, ptr %243, align 8
  br label %245
244:
  store ptr null, ptr %0, align 8
  ret void
245:
  %246 = icmp eq i64 %249, %3
  br i1 %246, label %244, label %247
247:
  %248 = phi i64 [ 0, %19 ], [ %249, %245 ]
  %249 = add nuw nsw i64 %248, 1
  %250 = load i64, ptr %20, align 8
  %251 = shl i64 %248, 3
  %252 = mul i64 %251, %250
  %253 = add nsw i64 %252, %2
  %254 = load i64, ptr %12, align 8
  br i1 %21, label %49, label %112
255:
  %256 = phi i64 [ %111, %83 ], [ %133, %124 ], [ %123, %121 ]
  %257 = icmp eq i64 %256, 0
  br i1 %257, label %245, label %134
258:
  %259 = phi i64 [ %189, %173 ], [ %209, %200 ], [ %199, %197 ]
  %260 = icmp eq i64 %259, 0
  br i1 %260, label %210, label %212
}
define i64 @successors(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, i64 %4) nounwind {
  %6 = alloca ptr, align 8
  %7 = getelementptr i8, ptr %0, i64 64
  %8 = load i64, ptr %7, align 8
  %9 = load i64, ptr %0, align 8
  %10 = shl i64 %4, 3
  %11 = mul i64 %10, %9
  %12 = add nsw i64 %11, %8
  %13 = getelementptr i8, ptr %2, i64 8
  %14 = load i64, ptr %13, align 8
  %15 = icmp slt i64 %9, 4
  br i1 %15, label %27, label %16
16:
  %17 = phi i64 [ %25, %16 ], [ 4, %5 ]
  %18 = phi i64 [ %17, %16 ], [ 0, %5 ]
  %19 = shl nsw i64 %18, 3
  %20 = add nsw i64 %19, %12
  %21 = add nsw i64 %19, %14
  %22 = inttoptr i64 %20 to ptr
  %23 = load <4 x i64>, ptr %22, align 8
  %24 = inttoptr i64 %21 to ptr
  store <4 x i64> %23, ptr %24, align 8
  %25 = add nuw nsw i64 %17, 4
  %26 = icmp sgt i64 %25, %9
  br i1 %26, label %27, label %16
27:
  %28 = phi i64 [ 0, %5 ], [ %17, %16 ]
  %29 = and i64 %9, 2
  %30 = icmp eq i64 %29, 0
  br i1 %30, label %39, label %31
31:
  %32 = shl nsw i64 %28, 3
  %33 = add nsw i64 %32, %12
  %34 = add nsw i64 %32, %14
  %35 = inttoptr i64 %33 to ptr
  %36 = load <2 x i64>, ptr %35, align 8
  %37 = inttoptr i64 %34 to ptr
  store <2 x i64> %36, ptr %37, align 8
  %38 = or disjoint i64 %28, 2
  br label %39
39:
  %40 = phi i64 [ %38, %31 ], [ %28, %27 ]
  %41 = and i64 %9, 1
  %42 = icmp eq i64 %41, 0
  br i1 %42, label %52, label %43
43:
  %44 = shl i64 %40, 3
  %45 = add i64 %44, %12
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = add i64 %44, %14
  %49 = inttoptr i64 %48 to ptr
  store i64 %47, ptr %49, align 8
  br label %52
50:
  %51 = load i64, ptr %0, align 8
  call fastcc void @merge_successors_0(ptr %6, ptr nonnull readonly %2, i64 %58, i64 %67, i64 %51)
  br label %73
52:
  %53 = getelementptr i8, ptr %2, i64 40
  %54 = load i64, ptr %53, align 8
  %55 = add i64 %54, 8
  %56 = inttoptr i64 %55 to ptr
  store i64 0, ptr %56, align 8
  %57 = getelementptr i8, ptr %2, i64 16
  %58 = load i64, ptr %57, align 8
  %59 = getelementptr i8, ptr %2, i64 24
  %60 = load i64, ptr %59, align 8
  %61 = load i64, ptr %2, align 8
  %62 = load i64, ptr %13, align 8
  %63 = getelementptr i8, ptr %2, i64 32
  %64 = load i64, ptr %63, align 8
  %65 = load i64, ptr %53, align 8
  %66 = inttoptr i64 %61 to ptr
  %67 = tail call i64 %66(i64 %62, i64 %58, i64 %60, i64 %64, i64 %65)
  %68 = getelementptr i8, ptr %2, i64 120
  %69 = load i64, ptr %68, align 8
  %70 = icmp eq i64 %69, 0
  %71 = icmp sgt i64 %67, %60
  %72 = select i1 %70, i1 true, i1 %71
  br i1 %72, label %73, label %50
73:
  ret i64 %67
}
define i64 @merge(i64 %0, ptr %1, i64 %2, i64 %3, ptr %4, i64 %5, i64 %6, ptr writeonly %7, i64 %8) nounwind {
  %10 = icmp slt i64 %8, 1
  br i1 %10, label %113, label %11
11:
  %12 = shl nsw i64 %3, 3
  %13 = icmp slt i64 %3, 1
  %14 = add nsw i64 %5, -1
  br label %15
15:
  %16 = phi i64 [ %6, %11 ], [ %111, %104 ]
  %17 = phi i64 [ 0, %11 ], [ %18, %104 ]
  %18 = add nuw nsw i64 %17, 1
  %19 = mul nsw i64 %12, %17
  %20 = add nsw i64 %19, %0
  br i1 %13, label %26, label %69
21:
  %22 = and i64 %80, %14
  %23 = freeze i64 %22
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %5, i64 0
  br label %26
26:
  %27 = phi i64 [ 0, %15 ], [ %23, %21 ]
  %28 = phi i64 [ 0, %15 ], [ %25, %21 ]
  %29 = getelementptr i64, ptr %4, i64 %27
  %30 = getelementptr i64, ptr %29, i64 %28
  %31 = load i64, ptr %30, align 8
  %32 = icmp eq i64 %31, 0
  br i1 %32, label %53, label %42
33:
  %34 = add nsw i64 %44, 1
  %35 = and i64 %34, %14
  %36 = icmp slt i64 %35, 0
  %37 = select i1 %36, i64 %5, i64 0
  %38 = getelementptr i64, ptr %4, i64 %35
  %39 = getelementptr i64, ptr %38, i64 %37
  %40 = load i64, ptr %39, align 8
  %41 = icmp eq i64 %40, 0
  br i1 %41, label %55, label %42
42:
  %43 = phi i64 [ %40, %33 ], [ %31, %26 ]
  %44 = phi i64 [ %35, %33 ], [ %27, %26 ]
  %45 = add nsw i64 %43, -1
  br i1 %13, label %104, label %46
46:
  %47 = icmp sgt i64 %43, 0
  %48 = select i1 %47, i64 0, i64 %2
  %49 = add i64 %48, %45
  %50 = mul i64 %49, %3
  %51 = getelementptr i64, ptr %1, i64 %50
  br label %82
52:
  br i1 %93, label %104, label %33
53:
  %54 = icmp eq i64 %16, %2
  br i1 %54, label %104, label %58
55:
  %56 = getelementptr i64, ptr %38, i64 %37
  %57 = icmp eq i64 %16, %2
  br i1 %57, label %104, label %59
58:
  br i1 %13, label %66, label %59
59:
  %60 = phi ptr [ %30, %58 ], [ %56, %55 ]
  %61 = icmp slt i64 %16, 0
  %62 = select i1 %61, i64 %2, i64 0
  %63 = add i64 %62, %16
  %64 = mul i64 %63, %3
  %65 = getelementptr i64, ptr %1, i64 %64
  br label %95
66:
  %67 = phi ptr [ %30, %58 ], [ %60, %95 ]
  %68 = add nsw i64 %16, 1
  store i64 %68, ptr %67, align 8
  br label %104
69:
  %70 = phi i64 [ %80, %69 ], [ 0, %15 ]
  %71 = phi i64 [ %72, %69 ], [ 0, %15 ]
  %72 = add nuw nsw i64 %71, 1
  %73 = shl i64 %71, 3
  %74 = add i64 %73, %20
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = xor i64 %76, %70
  %78 = mul i64 %77, -7046029254386353131
  %79 = lshr i64 %78, 29
  %80 = xor i64 %79, %78
  %81 = icmp eq i64 %3, %72
  br i1 %81, label %21, label %69
82:
  %83 = phi i1 [ true, %46 ], [ %93, %82 ]
  %84 = phi i64 [ 0, %46 ], [ %85, %82 ]
  %85 = add nuw nsw i64 %84, 1
  %86 = getelementptr i64, ptr %51, i64 %84
  %87 = load i64, ptr %86, align 8
  %88 = shl i64 %84, 3
  %89 = add i64 %88, %20
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = icmp eq i64 %87, %91
  %93 = and i1 %83, %92
  %94 = icmp eq i64 %3, %85
  br i1 %94, label %52, label %82
95:
  %96 = phi i64 [ 0, %59 ], [ %97, %95 ]
  %97 = add nuw nsw i64 %96, 1
  %98 = shl i64 %96, 3
  %99 = add i64 %98, %20
  %100 = inttoptr i64 %99 to ptr
  %101 = load i64, ptr %100, align 8
  %102 = getelementptr i64, ptr %65, i64 %96
  store i64 %101, ptr %102, align 8
  %103 = icmp eq i64 %3, %97
  br i1 %103, label %66, label %95
104:
  %105 = phi i64 [ %16, %66 ], [ -1, %55 ], [ -1, %53 ], [ %45, %42 ], [ %45, %52 ]
  %106 = getelementptr i32, ptr %7, i64 %17
  %107 = trunc i64 %105 to i32
  store i32 %107, ptr %106, align 4
  %108 = shl i64 %105, 32
  %109 = ashr exact i64 %108, 32
  %110 = add nsw i64 %109, 1
  %111 = tail call i64 @llvm.smax.i64(i64 %110, i64 %16)
  %112 = icmp eq i64 %18, %8
  br i1 %112, label %113, label %15
113:
  %114 = phi i64 [ %6, %9 ], [ %111, %104 ]
  ret i64 %114
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @find_edges(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, i64 %4, ptr %5, i64 %6, ptr %7, i64 %8, ptr %9, i64 %10, ptr readnone %11, i64 %12, i64 %13, ptr writeonly %14, i64 %15, ptr %16, i64 %17, i64 %18, ptr %19, i64 %20, ptr %21, i64 %22, i64 %23, ptr %24, i64 %25, ptr %26, i64 %27) nounwind {
  %29 = alloca ptr, align 8
  %30 = getelementptr i8, ptr %2, i64 48
  %31 = load i64, ptr %30, align 8
  %32 = shl nsw i64 %31, 3
  %33 = getelementptr i8, ptr %2, i64 112
  %34 = load i64, ptr %33, align 8
  %35 = icmp eq i64 %34, 0
  %36 = load i64, ptr %26, align 8
  %37 = icmp slt i64 %36, %15
  br i1 %37, label %38, label %1186
38:
  %39 = load i64, ptr %0, align 8
  %40 = getelementptr i8, ptr %0, i64 392
  %41 = getelementptr i8, ptr %0, i64 64
  %42 = getelementptr i8, ptr %2, i64 8
  %43 = getelementptr i8, ptr %2, i64 40
  %44 = getelementptr i8, ptr %2, i64 16
  %45 = getelementptr i8, ptr %2, i64 24
  %46 = getelementptr i8, ptr %2, i64 32
  %47 = getelementptr i8, ptr %2, i64 120
  %48 = icmp eq i64 %31, 0
  %49 = icmp sgt i64 %31, 0
  %50 = icmp sgt i64 %39, 3
  %51 = and i64 %39, 2
  %52 = icmp eq i64 %51, 0
  %53 = and i64 %39, 1
  %54 = icmp eq i64 %53, 0
  %55 = tail call i64 @llvm.usub.sat.i64(i64 %39, i64 12)
  %56 = icmp sgt i64 %55, 0
  %57 = shl nsw i64 %55, 3
  %58 = sub nsw i64 %39, %55
  %59 = add nsw i64 %58, -4
  %60 = shl i64 %59, 2
  %61 = and i64 %60, -8
  %62 = shl i64 %59, 3
  %63 = getelementptr i8, ptr %2, i64 56
  %64 = getelementptr i8, ptr %2, i64 64
  %65 = getelementptr i8, ptr %26, i64 8
  %66 = icmp slt i64 %18, 1
  %67 = add nsw i64 %20, -1
  %68 = getelementptr i8, ptr %2, i64 96
  %69 = getelementptr i8, ptr %2, i64 104
  %70 = getelementptr i8, ptr %2, i64 80
  %71 = getelementptr i8, ptr %2, i64 88
  %72 = getelementptr i8, ptr %0, i64 32
  %73 = getelementptr i8, ptr %0, i64 40
  %74 = getelementptr i8, ptr %26, i64 16
  %75 = icmp slt i64 %23, 1
  %76 = add nsw i64 %25, -1
  %77 = icmp sgt i64 %39, 4
  %78 = add nsw i64 %39, -1
  %79 = icmp slt i64 %39, 2
  %80 = and i64 %78, -9223372036854775807
  %81 = icmp eq i64 %80, 1
  %82 = icmp ugt i64 %78, 1
  %83 = zext i1 %82 to i64
  %84 = zext i1 %81 to i64
  %85 = add nuw nsw i64 %84, %83
  %86 = shl i64 %78, 3
  %87 = shl i64 %58, 2
  %88 = and i64 %87, -8
  %89 = add i64 %88, -16
  %90 = shl i64 %39, 3
  %91 = add i64 %90, -32
  %92 = getelementptr i8, ptr %2, i64 72
  %93 = getelementptr i8, ptr %0, i64 104
  %94 = getelementptr i8, ptr %0, i64 96
  %95 = icmp eq i64 %85, 0
  %96 = select i1 %79, i1 true, i1 %95
  br label %97
97:
  %98 = phi i64 [ %36, %38 ], [ %953, %1184 ]
  store i64 %98, ptr %26, align 8
  %99 = icmp slt i64 %98, 0
  %100 = select i1 %99, i64 %6, i64 0
  %101 = getelementptr i64, ptr %5, i64 %98
  %102 = getelementptr i64, ptr %101, i64 %100
  %103 = load i64, ptr %102, align 8
  br label %104
104:
  %105 = phi i64 [ 0, %97 ], [ %193, %937 ]
  %106 = phi i64 [ %103, %97 ], [ %938, %937 ]
  %107 = phi i64 [ %98, %97 ], [ %944, %937 ]
  %108 = load i64, ptr %40, align 8
  %109 = inttoptr i64 %108 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = icmp eq i64 %110, 0
  br i1 %111, label %112, label %1232
112:
  %113 = add nsw i64 %107, %4
  %114 = load i64, ptr %41, align 8
  %115 = load i64, ptr %0, align 8
  %116 = shl i64 %113, 3
  %117 = mul i64 %116, %115
  %118 = add nsw i64 %117, %114
  %119 = load i64, ptr %42, align 8
  %120 = icmp slt i64 %115, 4
  br i1 %120, label %132, label %121
121:
  %122 = phi i64 [ %130, %121 ], [ 4, %112 ]
  %123 = phi i64 [ %122, %121 ], [ 0, %112 ]
  %124 = shl nsw i64 %123, 3
  %125 = add nsw i64 %124, %118
  %126 = add nsw i64 %124, %119
  %127 = inttoptr i64 %125 to ptr
  %128 = load <4 x i64>, ptr %127, align 8
  %129 = inttoptr i64 %126 to ptr
  store <4 x i64> %128, ptr %129, align 8
  %130 = add nuw nsw i64 %122, 4
  %131 = icmp sgt i64 %130, %115
  br i1 %131, label %132, label %121
132:
  %133 = phi i64 [ 0, %112 ], [ %122, %121 ]
  %134 = and i64 %115, 2
  %135 = icmp eq i64 %134, 0
  br i1 %135, label %144, label %136
136:
  %137 = shl nsw i64 %133, 3
  %138 = add nsw i64 %137, %118
  %139 = add nsw i64 %137, %119
  %140 = inttoptr i64 %138 to ptr
  %141 = load <2 x i64>, ptr %140, align 8
  %142 = inttoptr i64 %139 to ptr
  store <2 x i64> %141, ptr %142, align 8
  %143 = or disjoint i64 %133, 2
  br label %144
144:
  %145 = phi i64 [ %143, %136 ], [ %133, %132 ]
  %146 = and i64 %115, 1
  %147 = icmp eq i64 %146, 0
  br i1 %147, label %157, label %148
148:
  %149 = shl i64 %145, 3
  %150 = add i64 %149, %118
  %151 = inttoptr i64 %150 to ptr
  %152 = load i64, ptr %151, align 8
  %153 = add i64 %149, %119
  %154 = inttoptr i64 %153 to ptr
  store i64 %152, ptr %154, align 8
  br label %157
155:
  %156 = load i64, ptr %0, align 8
  call fastcc void @merge_successors_0(ptr %29, ptr nonnull readonly %2, i64 %165, i64 %173, i64 %156)
  br label %178
157:
  %158 = load i64, ptr %43, align 8
  %159 = add i64 %158, 8
  %160 = inttoptr i64 %159 to ptr
  store i64 0, ptr %160, align 8
  %161 = load i64, ptr %44, align 8
  %162 = load i64, ptr %30, align 8
  %163 = shl i64 %105, 3
  %164 = mul i64 %163, %162
  %165 = add nsw i64 %164, %161
  %166 = load i64, ptr %45, align 8
  %167 = sub nsw i64 %166, %105
  %168 = load i64, ptr %2, align 8
  %169 = load i64, ptr %42, align 8
  %170 = load i64, ptr %46, align 8
  %171 = load i64, ptr %43, align 8
  %172 = inttoptr i64 %168 to ptr
  %173 = tail call i64 %172(i64 %169, i64 %165, i64 %167, i64 %170, i64 %171)
  %174 = load i64, ptr %47, align 8
  %175 = icmp eq i64 %174, 0
  %176 = icmp sgt i64 %173, %167
  %177 = select i1 %175, i1 true, i1 %176
  br i1 %177, label %178, label %155
178:
  %179 = load i64, ptr %45, align 8
  %180 = sub nsw i64 %179, %105
  %181 = icmp sgt i64 %173, %180
  br i1 %181, label %182, label %186
182:
  %183 = icmp eq i64 %105, 0
  br i1 %183, label %184, label %952
184:
  %185 = getelementptr i8, ptr %26, i64 24
  store i64 %173, ptr %185, align 8
  br label %1232
186:
  %187 = add nsw i64 %173, %106
  %188 = icmp sgt i64 %187, %8
  br i1 %188, label %1232, label %189
189:
  %190 = load i64, ptr %44, align 8
  %191 = mul nsw i64 %105, %32
  %192 = add nsw i64 %190, %191
  %193 = add nsw i64 %173, %105
  %194 = mul i64 %173, %32
  %195 = icmp sgt i64 %194, 0
  br i1 %48, label %1232, label %1192
196:
  br i1 %56, label %197, label %230
197:
  %198 = phi i64 [ %228, %197 ], [ 0, %196 ]
  %199 = phi i64 [ %227, %197 ], [ 0, %196 ]
  %200 = shl nsw i64 %198, 3
  %201 = add nsw i64 %200, %1206
  %202 = add nsw i64 %200, %1210
  %203 = inttoptr i64 %201 to ptr
  %204 = load <4 x i64>, ptr %203, align 8
  %205 = add i64 %201, 32
  %206 = inttoptr i64 %205 to ptr
  %207 = load <4 x i64>, ptr %206, align 8
  %208 = add i64 %201, 64
  %209 = inttoptr i64 %208 to ptr
  %210 = load <4 x i64>, ptr %209, align 8
  %211 = inttoptr i64 %202 to ptr
  %212 = load <4 x i64>, ptr %211, align 8
  %213 = add i64 %202, 32
  %214 = inttoptr i64 %213 to ptr
  %215 = load <4 x i64>, ptr %214, align 8
  %216 = add i64 %202, 64
  %217 = inttoptr i64 %216 to ptr
  %218 = load <4 x i64>, ptr %217, align 8
  %219 = icmp ne <4 x i64> %204, %212
  %220 = icmp ne <4 x i64> %207, %215
  %221 = or <4 x i1> %219, %220
  %222 = icmp ne <4 x i64> %210, %218
  %223 = or <4 x i1> %221, %222
  %224 = bitcast <4 x i1> %223 to i4
  %225 = icmp ne i4 %224, 0
  %226 = zext i1 %225 to i64
  %227 = or i64 %199, %226
  %228 = add nuw nsw i64 %198, 12
  %229 = icmp slt i64 %228, %55
  br i1 %229, label %197, label %230
230:
  %231 = phi i64 [ 0, %196 ], [ %227, %197 ]
  %232 = add nsw i64 %1206, %57
  %233 = add nsw i64 %1210, %57
  %234 = inttoptr i64 %232 to ptr
  %235 = load <4 x i64>, ptr %234, align 8
  %236 = add i64 %232, %61
  %237 = inttoptr i64 %236 to ptr
  %238 = load <4 x i64>, ptr %237, align 8
  %239 = add i64 %232, %62
  %240 = inttoptr i64 %239 to ptr
  %241 = load <4 x i64>, ptr %240, align 8
  %242 = inttoptr i64 %233 to ptr
  %243 = load <4 x i64>, ptr %242, align 8
  %244 = add i64 %233, %61
  %245 = inttoptr i64 %244 to ptr
  %246 = load <4 x i64>, ptr %245, align 8
  %247 = add i64 %233, %62
  %248 = inttoptr i64 %247 to ptr
  %249 = load <4 x i64>, ptr %248, align 8
  %250 = icmp ne <4 x i64> %235, %243
  %251 = icmp ne <4 x i64> %238, %246
  %252 = or <4 x i1> %250, %251
  %253 = icmp ne <4 x i64> %241, %249
  %254 = or <4 x i1> %252, %253
  %255 = bitcast <4 x i1> %254 to i4
  %256 = icmp ne i4 %255, 0
  %257 = zext i1 %256 to i64
  %258 = or i64 %231, %257
  br label %1211
259:
  br i1 %52, label %268, label %260
260:
  %261 = inttoptr i64 %1206 to ptr
  %262 = load <2 x i64>, ptr %261, align 8
  %263 = inttoptr i64 %1210 to ptr
  %264 = load <2 x i64>, ptr %263, align 8
  %265 = icmp ne <2 x i64> %262, %264
  %266 = bitcast <2 x i1> %265 to i2
  %267 = zext i2 %266 to i64
  br label %268
268:
  %269 = phi i64 [ %267, %260 ], [ 0, %259 ]
  %270 = phi i64 [ 16, %260 ], [ 0, %259 ]
  br i1 %54, label %1211, label %271
271:
  %272 = add i64 %270, %1206
  %273 = inttoptr i64 %272 to ptr
  %274 = load i64, ptr %273, align 8
  %275 = add i64 %270, %1210
  %276 = inttoptr i64 %275 to ptr
  %277 = load i64, ptr %276, align 8
  %278 = icmp ne i64 %274, %277
  %279 = zext i1 %278 to i64
  %280 = or i64 %269, %279
  br label %1211
281:
  %282 = load i64, ptr %63, align 8
  %283 = shl i64 %282, 3
  %284 = add i64 %283, %1206
  %285 = inttoptr i64 %284 to ptr
  %286 = load i64, ptr %285, align 8
  %287 = icmp eq i64 %286, 0
  br i1 %287, label %384, label %288
288:
  %289 = load i64, ptr %64, align 8
  %290 = load i64, ptr %65, align 8
  br i1 %66, label %296, label %339
291:
  %292 = and i64 %351, %67
  %293 = freeze i64 %292
  %294 = icmp slt i64 %293, 0
  %295 = select i1 %294, i64 %20, i64 0
  br label %296
296:
  %297 = phi i64 [ 0, %288 ], [ %293, %291 ]
  %298 = phi i64 [ 0, %288 ], [ %295, %291 ]
  %299 = getelementptr i64, ptr %19, i64 %297
  %300 = getelementptr i64, ptr %299, i64 %298
  %301 = load i64, ptr %300, align 8
  %302 = icmp eq i64 %301, 0
  br i1 %302, label %323, label %312
303:
  %304 = add nsw i64 %314, 1
  %305 = and i64 %304, %67
  %306 = icmp slt i64 %305, 0
  %307 = select i1 %306, i64 %20, i64 0
  %308 = getelementptr i64, ptr %19, i64 %305
  %309 = getelementptr i64, ptr %308, i64 %307
  %310 = load i64, ptr %309, align 8
  %311 = icmp eq i64 %310, 0
  br i1 %311, label %325, label %312
312:
  %313 = phi i64 [ %310, %303 ], [ %301, %296 ]
  %314 = phi i64 [ %305, %303 ], [ %297, %296 ]
  %315 = add nsw i64 %313, -1
  br i1 %66, label %377, label %316
316:
  %317 = icmp sgt i64 %313, 0
  %318 = select i1 %317, i64 0, i64 %17
  %319 = add i64 %318, %315
  %320 = mul i64 %319, %18
  %321 = getelementptr i64, ptr %16, i64 %320
  br label %353
322:
  br i1 %365, label %377, label %303
323:
  %324 = icmp eq i64 %290, %17
  br i1 %324, label %1232, label %328
325:
  %326 = getelementptr i64, ptr %308, i64 %307
  %327 = icmp eq i64 %290, %17
  br i1 %327, label %1232, label %329
328:
  br i1 %66, label %336, label %329
329:
  %330 = phi ptr [ %300, %328 ], [ %326, %325 ]
  %331 = icmp slt i64 %290, 0
  %332 = select i1 %331, i64 %17, i64 0
  %333 = add i64 %332, %290
  %334 = mul i64 %333, %18
  %335 = getelementptr i64, ptr %16, i64 %334
  br label %367
336:
  %337 = phi ptr [ %300, %328 ], [ %330, %367 ]
  %338 = add nsw i64 %290, 1
  store i64 %338, ptr %337, align 8
  br label %377
339:
  %340 = phi i64 [ %351, %339 ], [ 0, %288 ]
  %341 = phi i64 [ %342, %339 ], [ 0, %288 ]
  %342 = add nuw nsw i64 %341, 1
  %343 = add i64 %341, %289
  %344 = shl i64 %343, 3
  %345 = add i64 %344, %1206
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  %348 = xor i64 %347, %340
  %349 = mul i64 %348, -7046029254386353131
  %350 = lshr i64 %349, 29
  %351 = xor i64 %350, %349
  %352 = icmp eq i64 %18, %342
  br i1 %352, label %291, label %339
353:
  %354 = phi i1 [ true, %316 ], [ %365, %353 ]
  %355 = phi i64 [ 0, %316 ], [ %356, %353 ]
  %356 = add nuw nsw i64 %355, 1
  %357 = getelementptr i64, ptr %321, i64 %355
  %358 = load i64, ptr %357, align 8
  %359 = add i64 %355, %289
  %360 = shl i64 %359, 3
  %361 = add i64 %360, %1206
  %362 = inttoptr i64 %361 to ptr
  %363 = load i64, ptr %362, align 8
  %364 = icmp eq i64 %358, %363
  %365 = and i1 %354, %364
  %366 = icmp eq i64 %18, %356
  br i1 %366, label %322, label %353
367:
  %368 = phi i64 [ 0, %329 ], [ %369, %367 ]
  %369 = add nuw nsw i64 %368, 1
  %370 = add i64 %368, %289
  %371 = shl i64 %370, 3
  %372 = add i64 %371, %1206
  %373 = inttoptr i64 %372 to ptr
  %374 = load i64, ptr %373, align 8
  %375 = getelementptr i64, ptr %335, i64 %368
  store i64 %374, ptr %375, align 8
  %376 = icmp eq i64 %18, %369
  br i1 %376, label %336, label %367
377:
  %378 = phi i64 [ %290, %336 ], [ %315, %312 ], [ %315, %322 ]
  %379 = icmp slt i64 %378, 0
  br i1 %379, label %1232, label %380
380:
  %381 = load i64, ptr %65, align 8
  %382 = add nuw nsw i64 %378, 1
  %383 = tail call i64 @llvm.smax.i64(i64 %382, i64 %381)
  store i64 %383, ptr %65, align 8
  br label %384
384:
  %385 = phi i1 [ false, %380 ], [ %1204, %281 ]
  br i1 %35, label %806, label %386
386:
  %387 = sub nsw i64 %1205, %103
  %388 = load i64, ptr %0, align 8
  %389 = load i64, ptr %68, align 8
  %390 = icmp sgt i64 %388, 4
  br i1 %390, label %391, label %481
391:
  %392 = tail call i64 @llvm.usub.sat.i64(i64 %388, i64 12)
  %393 = icmp samesign ult i64 %388, 13
  br i1 %393, label %436, label %394
394:
  %395 = phi i64 [ %434, %394 ], [ 0, %391 ]
  %396 = phi i64 [ %433, %394 ], [ -7046029254386353131, %391 ]
  %397 = shl nsw i64 %395, 3
  %398 = add nsw i64 %397, %1206
  %399 = inttoptr i64 %398 to ptr
  %400 = load <8 x i32>, ptr %399, align 8
  %401 = add i64 %398, 32
  %402 = inttoptr i64 %401 to ptr
  %403 = load <8 x i32>, ptr %402, align 8
  %404 = add i64 %398, 64
  %405 = inttoptr i64 %404 to ptr
  %406 = load <8 x i32>, ptr %405, align 8
  %407 = add <8 x i32> %400, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %408 = bitcast <8 x i32> %407 to <4 x i64>
  %409 = bitcast <8 x i32> %407 to <4 x i64>
  %410 = and <4 x i64> %409, splat (i64 4294967295)
  %411 = lshr <4 x i64> %408, splat (i64 32)
  %412 = mul nuw <4 x i64> %410, %411
  %413 = add <8 x i32> %403, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %414 = bitcast <8 x i32> %413 to <4 x i64>
  %415 = bitcast <8 x i32> %413 to <4 x i64>
  %416 = and <4 x i64> %415, splat (i64 4294967295)
  %417 = lshr <4 x i64> %414, splat (i64 32)
  %418 = mul nuw <4 x i64> %416, %417
  %419 = add <8 x i32> %406, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %420 = bitcast <8 x i32> %419 to <4 x i64>
  %421 = bitcast <8 x i32> %419 to <4 x i64>
  %422 = and <4 x i64> %421, splat (i64 4294967295)
  %423 = lshr <4 x i64> %420, splat (i64 32)
  %424 = mul nuw <4 x i64> %422, %423
  %425 = add <4 x i64> %418, %412
  %426 = add <4 x i64> %425, %424
  %427 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %426)
  %428 = xor i64 %427, %396
  %429 = zext i64 %428 to i128
  %430 = mul nuw i128 %429, 15485907386658061715
  %431 = lshr i128 %430, 64
  %432 = xor i128 %431, %430
  %433 = trunc i128 %432 to i64
  %434 = add nuw nsw i64 %395, 12
  %435 = icmp slt i64 %434, %392
  br i1 %435, label %394, label %436
436:
  %437 = phi i64 [ -7046029254386353131, %391 ], [ %433, %394 ]
  %438 = shl nsw i64 %392, 3
  %439 = add nsw i64 %438, %1206
  %440 = sub nsw i64 %388, %392
  %441 = inttoptr i64 %439 to ptr
  %442 = load <8 x i32>, ptr %441, align 8
  %443 = shl i64 %440, 2
  %444 = and i64 %443, -8
  %445 = add i64 %439, -16
  %446 = add i64 %445, %444
  %447 = inttoptr i64 %446 to ptr
  %448 = load <8 x i32>, ptr %447, align 8
  %449 = shl i64 %388, 3
  %450 = add i64 %1206, -32
  %451 = add i64 %450, %449
  %452 = inttoptr i64 %451 to ptr
  %453 = load <8 x i32>, ptr %452, align 8
  %454 = add <8 x i32> %442, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %455 = bitcast <8 x i32> %454 to <4 x i64>
  %456 = bitcast <8 x i32> %454 to <4 x i64>
  %457 = and <4 x i64> %456, splat (i64 4294967295)
  %458 = lshr <4 x i64> %455, splat (i64 32)
  %459 = mul nuw <4 x i64> %457, %458
  %460 = add <8 x i32> %448, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %461 = bitcast <8 x i32> %460 to <4 x i64>
  %462 = bitcast <8 x i32> %460 to <4 x i64>
  %463 = and <4 x i64> %462, splat (i64 4294967295)
  %464 = lshr <4 x i64> %461, splat (i64 32)
  %465 = mul nuw <4 x i64> %463, %464
  %466 = add <8 x i32> %453, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %467 = bitcast <8 x i32> %466 to <4 x i64>
  %468 = bitcast <8 x i32> %466 to <4 x i64>
  %469 = and <4 x i64> %468, splat (i64 4294967295)
  %470 = lshr <4 x i64> %467, splat (i64 32)
  %471 = mul nuw <4 x i64> %469, %470
  %472 = add <4 x i64> %465, %459
  %473 = add <4 x i64> %472, %471
  %474 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %473)
  %475 = xor i64 %474, %437
  %476 = zext i64 %475 to i128
  %477 = mul nuw i128 %476, 15485907386658061715
  %478 = lshr i128 %477, 64
  %479 = xor i128 %478, %477
  %480 = trunc i128 %479 to i64
  br label %751
481:
  %482 = add nsw i64 %388, -1
  %483 = icmp slt i64 %388, 2
  br i1 %483, label %484, label %505
484:
  %485 = phi i64 [ -7046029254386353131, %505 ], [ -7046029254386353131, %481 ], [ %535, %515 ]
  %486 = and i64 %388, 1
  %487 = icmp eq i64 %486, 0
  br i1 %487, label %494, label %488
488:
  %489 = shl i64 %482, 3
  %490 = add i64 %489, %1206
  %491 = inttoptr i64 %490 to ptr
  %492 = load i64, ptr %491, align 8
  %493 = xor i64 %492, %485
  br label %494
494:
  %495 = phi i64 [ %493, %488 ], [ %485, %484 ]
  %496 = lshr i64 %495, 32
  %497 = xor i64 %496, %495
  %498 = mul i64 %497, -2960836687051489901
  %499 = lshr i64 %498, 32
  %500 = xor i64 %499, %498
  %501 = mul i64 %500, -2960836687051489901
  %502 = lshr i64 %501, 32
  %503 = xor i64 %502, %501
  %504 = shl i64 %388, 3
  br label %751
505:
  %506 = and i64 %482, -9223372036854775807
  %507 = icmp eq i64 %506, 1
  %508 = icmp ne i64 %388, 2
  %509 = zext i1 %508 to i64
  %510 = zext i1 %507 to i64
  %511 = add nuw nsw i64 %510, %509
  %512 = icmp eq i64 %511, 0
  br i1 %512, label %484, label %513
513:
  %514 = add i64 %1206, 8
  br label %515
515:
  %516 = phi i64 [ -7046029254386353131, %513 ], [ %535, %515 ]
  %517 = phi i64 [ 0, %513 ], [ %520, %515 ]
  %518 = phi i64 [ %511, %513 ], [ %519, %515 ]
  %519 = add nsw i64 %518, -1
  %520 = add nuw nsw i64 %517, 2
  %521 = shl i64 %517, 3
  %522 = add i64 %521, %1206
  %523 = inttoptr i64 %522 to ptr
  %524 = load i64, ptr %523, align 8
  %525 = xor i64 %524, -2960836687051489901
  %526 = add i64 %514, %521
  %527 = inttoptr i64 %526 to ptr
  %528 = load i64, ptr %527, align 8
  %529 = xor i64 %528, %516
  %530 = zext i64 %525 to i128
  %531 = zext i64 %529 to i128
  %532 = mul nuw i128 %531, %530
  %533 = lshr i128 %532, 64
  %534 = xor i128 %533, %532
  %535 = trunc i128 %534 to i64
  %536 = icmp samesign ugt i64 %518, 1
  br i1 %536, label %515, label %484
537:
  %538 = icmp sgt i64 %388, 3
  br i1 %538, label %539, label %610
539:
  %540 = tail call i64 @llvm.usub.sat.i64(i64 %388, i64 12)
  %541 = icmp samesign ult i64 %388, 13
  br i1 %541, label %575, label %542
542:
  %543 = phi i64 [ %572, %542 ], [ 0, %539 ]
  %544 = phi i64 [ %573, %542 ], [ 0, %539 ]
  %545 = shl nsw i64 %544, 3
  %546 = add nsw i64 %545, %1206
  %547 = add nsw i64 %545, %759
  %548 = inttoptr i64 %546 to ptr
  %549 = load <4 x i64>, ptr %548, align 8
  %550 = add i64 %546, 32
  %551 = inttoptr i64 %550 to ptr
  %552 = load <4 x i64>, ptr %551, align 8
  %553 = add i64 %546, 64
  %554 = inttoptr i64 %553 to ptr
  %555 = load <4 x i64>, ptr %554, align 8
  %556 = inttoptr i64 %547 to ptr
  %557 = load <4 x i64>, ptr %556, align 8
  %558 = add i64 %547, 32
  %559 = inttoptr i64 %558 to ptr
  %560 = load <4 x i64>, ptr %559, align 8
  %561 = add i64 %547, 64
  %562 = inttoptr i64 %561 to ptr
  %563 = load <4 x i64>, ptr %562, align 8
  %564 = icmp ne <4 x i64> %549, %557
  %565 = icmp ne <4 x i64> %552, %560
  %566 = or <4 x i1> %564, %565
  %567 = icmp ne <4 x i64> %555, %563
  %568 = or <4 x i1> %566, %567
  %569 = bitcast <4 x i1> %568 to i4
  %570 = icmp ne i4 %569, 0
  %571 = zext i1 %570 to i64
  %572 = or i64 %543, %571
  %573 = add nuw nsw i64 %544, 12
  %574 = icmp slt i64 %573, %540
  br i1 %574, label %542, label %575
575:
  %576 = phi i64 [ 0, %539 ], [ %572, %542 ]
  %577 = shl nsw i64 %540, 3
  %578 = add nsw i64 %577, %1206
  %579 = add nsw i64 %759, %577
  %580 = sub nsw i64 %388, %540
  %581 = add nsw i64 %580, -4
  %582 = inttoptr i64 %578 to ptr
  %583 = load <4 x i64>, ptr %582, align 8
  %584 = shl i64 %581, 2
  %585 = and i64 %584, -8
  %586 = add i64 %585, %578
  %587 = inttoptr i64 %586 to ptr
  %588 = load <4 x i64>, ptr %587, align 8
  %589 = shl i64 %581, 3
  %590 = add i64 %589, %578
  %591 = inttoptr i64 %590 to ptr
  %592 = load <4 x i64>, ptr %591, align 8
  %593 = inttoptr i64 %579 to ptr
  %594 = load <4 x i64>, ptr %593, align 8
  %595 = add i64 %579, %585
  %596 = inttoptr i64 %595 to ptr
  %597 = load <4 x i64>, ptr %596, align 8
  %598 = add i64 %579, %589
  %599 = inttoptr i64 %598 to ptr
  %600 = load <4 x i64>, ptr %599, align 8
  %601 = icmp ne <4 x i64> %583, %594
  %602 = icmp ne <4 x i64> %588, %597
  %603 = or <4 x i1> %601, %602
  %604 = icmp ne <4 x i64> %592, %600
  %605 = or <4 x i1> %603, %604
  %606 = bitcast <4 x i1> %605 to i4
  %607 = icmp ne i4 %606, 0
  %608 = zext i1 %607 to i64
  %609 = or i64 %576, %608
  br label %766
610:
  %611 = and i64 %388, 2
  %612 = icmp eq i64 %611, 0
  br i1 %612, label %621, label %613
613:
  %614 = inttoptr i64 %1206 to ptr
  %615 = load <2 x i64>, ptr %614, align 8
  %616 = inttoptr i64 %759 to ptr
  %617 = load <2 x i64>, ptr %616, align 8
  %618 = icmp ne <2 x i64> %615, %617
  %619 = bitcast <2 x i1> %618 to i2
  %620 = zext i2 %619 to i64
  br label %621
621:
  %622 = phi i64 [ 16, %613 ], [ 0, %610 ]
  %623 = phi i64 [ %620, %613 ], [ 0, %610 ]
  %624 = and i64 %388, 1
  %625 = icmp eq i64 %624, 0
  br i1 %625, label %766, label %626
626:
  %627 = add i64 %622, %1206
  %628 = inttoptr i64 %627 to ptr
  %629 = load i64, ptr %628, align 8
  %630 = add i64 %622, %759
  %631 = inttoptr i64 %630 to ptr
  %632 = load i64, ptr %631, align 8
  %633 = icmp ne i64 %629, %632
  %634 = zext i1 %633 to i64
  %635 = or i64 %623, %634
  br label %766
636:
  %637 = load i64, ptr %70, align 8
  %638 = sub nsw i64 0, %762
  %639 = shl i64 %387, 3
  %640 = add i64 %637, %639
  %641 = inttoptr i64 %640 to ptr
  store i64 %638, ptr %641, align 8
  br label %933
642:
  %643 = load i64, ptr %71, align 8
  %644 = mul nsw i64 %752, %387
  %645 = add nsw i64 %643, %644
  %646 = load i64, ptr %72, align 8
  %647 = load i64, ptr %73, align 8
  %648 = inttoptr i64 %646 to ptr
  %649 = tail call i64 %648(i64 %1206, i64 %645, i64 %647)
  %650 = load i64, ptr %73, align 8
  %651 = add i64 %650, 88
  %652 = inttoptr i64 %651 to ptr
  %653 = load i64, ptr %652, align 8
  %654 = load i64, ptr %74, align 8
  br i1 %75, label %660, label %703
655:
  %656 = and i64 %714, %76
  %657 = freeze i64 %656
  %658 = icmp slt i64 %657, 0
  %659 = select i1 %658, i64 %25, i64 0
  br label %660
660:
  %661 = phi i64 [ 0, %642 ], [ %657, %655 ]
  %662 = phi i64 [ 0, %642 ], [ %659, %655 ]
  %663 = getelementptr i64, ptr %24, i64 %661
  %664 = getelementptr i64, ptr %663, i64 %662
  %665 = load i64, ptr %664, align 8
  %666 = icmp eq i64 %665, 0
  br i1 %666, label %687, label %676
667:
  %668 = add nsw i64 %678, 1
  %669 = and i64 %668, %76
  %670 = icmp slt i64 %669, 0
  %671 = select i1 %670, i64 %25, i64 0
  %672 = getelementptr i64, ptr %24, i64 %669
  %673 = getelementptr i64, ptr %672, i64 %671
  %674 = load i64, ptr %673, align 8
  %675 = icmp eq i64 %674, 0
  br i1 %675, label %689, label %676
676:
  %677 = phi i64 [ %674, %667 ], [ %665, %660 ]
  %678 = phi i64 [ %669, %667 ], [ %661, %660 ]
  %679 = add nsw i64 %677, -1
  br i1 %75, label %738, label %680
680:
  %681 = icmp sgt i64 %677, 0
  %682 = select i1 %681, i64 0, i64 %22
  %683 = add i64 %682, %679
  %684 = mul i64 %683, %23
  %685 = getelementptr i64, ptr %21, i64 %684
  br label %716
686:
  br i1 %727, label %738, label %667
687:
  %688 = icmp eq i64 %654, %22
  br i1 %688, label %1232, label %692
689:
  %690 = getelementptr i64, ptr %672, i64 %671
  %691 = icmp eq i64 %654, %22
  br i1 %691, label %1232, label %693
692:
  br i1 %75, label %700, label %693
693:
  %694 = phi ptr [ %664, %692 ], [ %690, %689 ]
  %695 = icmp slt i64 %654, 0
  %696 = select i1 %695, i64 %22, i64 0
  %697 = add i64 %696, %654
  %698 = mul i64 %697, %23
  %699 = getelementptr i64, ptr %21, i64 %698
  br label %729
700:
  %701 = phi ptr [ %664, %692 ], [ %694, %729 ]
  %702 = add nsw i64 %654, 1
  store i64 %702, ptr %701, align 8
  br label %738
703:
  %704 = phi i64 [ %714, %703 ], [ 0, %642 ]
  %705 = phi i64 [ %706, %703 ], [ 0, %642 ]
  %706 = add nuw nsw i64 %705, 1
  %707 = shl i64 %705, 3
  %708 = add i64 %707, %653
  %709 = inttoptr i64 %708 to ptr
  %710 = load i64, ptr %709, align 8
  %711 = xor i64 %710, %704
  %712 = mul i64 %711, -7046029254386353131
  %713 = lshr i64 %712, 29
  %714 = xor i64 %713, %712
  %715 = icmp eq i64 %23, %706
  br i1 %715, label %655, label %703
716:
  %717 = phi i1 [ true, %680 ], [ %727, %716 ]
  %718 = phi i64 [ 0, %680 ], [ %719, %716 ]
  %719 = add nuw nsw i64 %718, 1
  %720 = getelementptr i64, ptr %685, i64 %718
  %721 = load i64, ptr %720, align 8
  %722 = shl i64 %718, 3
  %723 = add i64 %722, %653
  %724 = inttoptr i64 %723 to ptr
  %725 = load i64, ptr %724, align 8
  %726 = icmp eq i64 %721, %725
  %727 = and i1 %717, %726
  %728 = icmp eq i64 %23, %719
  br i1 %728, label %686, label %716
729:
  %730 = phi i64 [ 0, %693 ], [ %731, %729 ]
  %731 = add nuw nsw i64 %730, 1
  %732 = shl i64 %730, 3
  %733 = add i64 %732, %653
  %734 = inttoptr i64 %733 to ptr
  %735 = load i64, ptr %734, align 8
  %736 = getelementptr i64, ptr %699, i64 %730
  store i64 %735, ptr %736, align 8
  %737 = icmp eq i64 %23, %731
  br i1 %737, label %700, label %729
738:
  %739 = phi i64 [ %654, %700 ], [ %679, %676 ], [ %679, %686 ]
  %740 = icmp slt i64 %739, 0
  br i1 %740, label %1232, label %741
741:
  %742 = load i64, ptr %74, align 8
  %743 = add nuw nsw i64 %739, 1
  %744 = tail call i64 @llvm.smax.i64(i64 %743, i64 %742)
  store i64 %744, ptr %74, align 8
  %745 = icmp slt i64 %1205, 0
  %746 = select i1 %745, i64 %10, i64 0
  %747 = getelementptr i32, ptr %9, i64 %1205
  %748 = getelementptr i32, ptr %747, i64 %746
  %749 = trunc i64 %739 to i32
  store i32 %749, ptr %748, align 4
  %750 = icmp slt i64 %388, 4
  br i1 %750, label %780, label %769
751:
  %752 = phi i64 [ %449, %436 ], [ %504, %494 ]
  %753 = phi i64 [ %480, %436 ], [ %503, %494 ]
  %754 = or i64 %753, 4294967296
  %755 = load i64, ptr %69, align 8
  %756 = and i64 %754, %755
  %757 = add i64 %752, 8
  %758 = mul i64 %756, %757
  %759 = add nsw i64 %758, %389
  %760 = add i64 %759, %752
  %761 = inttoptr i64 %760 to ptr
  %762 = load i64, ptr %761, align 8
  %763 = icmp slt i64 %762, 1
  %764 = icmp sgt i64 %762, %1205
  %765 = select i1 %763, i1 true, i1 %764
  br i1 %765, label %642, label %537
766:
  %767 = phi i64 [ %609, %575 ], [ %635, %626 ], [ %623, %621 ]
  %768 = icmp eq i64 %767, 0
  br i1 %768, label %636, label %642
769:
  %770 = phi i64 [ %778, %769 ], [ 4, %741 ]
  %771 = phi i64 [ %770, %769 ], [ 0, %741 ]
  %772 = shl nsw i64 %771, 3
  %773 = add nsw i64 %772, %1206
  %774 = add nsw i64 %772, %759
  %775 = inttoptr i64 %773 to ptr
  %776 = load <4 x i64>, ptr %775, align 8
  %777 = inttoptr i64 %774 to ptr
  store <4 x i64> %776, ptr %777, align 8
  %778 = add nuw nsw i64 %770, 4
  %779 = icmp sgt i64 %778, %388
  br i1 %779, label %780, label %769
780:
  %781 = phi i64 [ 0, %741 ], [ %770, %769 ]
  %782 = and i64 %388, 2
  %783 = icmp eq i64 %782, 0
  br i1 %783, label %792, label %784
784:
  %785 = shl nsw i64 %781, 3
  %786 = add nsw i64 %785, %1206
  %787 = add nsw i64 %785, %759
  %788 = inttoptr i64 %786 to ptr
  %789 = load <2 x i64>, ptr %788, align 8
  %790 = inttoptr i64 %787 to ptr
  store <2 x i64> %789, ptr %790, align 8
  %791 = or disjoint i64 %781, 2
  br label %792
792:
  %793 = phi i64 [ %791, %784 ], [ %781, %780 ]
  %794 = and i64 %388, 1
  %795 = icmp eq i64 %794, 0
  br i1 %795, label %803, label %796
796:
  %797 = shl i64 %793, 3
  %798 = add i64 %797, %1206
  %799 = inttoptr i64 %798 to ptr
  %800 = load i64, ptr %799, align 8
  %801 = add i64 %797, %759
  %802 = inttoptr i64 %801 to ptr
  store i64 %800, ptr %802, align 8
  br label %803
803:
  %804 = add nsw i64 %1205, 1
  store i64 %804, ptr %761, align 8
  %805 = icmp slt i64 %645, 0
  br i1 %805, label %1232, label %806
806:
  %807 = phi i64 [ %645, %803 ], [ %1206, %384 ]
  %808 = icmp eq i64 %807, 0
  br i1 %808, label %933, label %809
809:
  br i1 %77, label %810, label %891
810:
  br i1 %56, label %811, label %853
811:
  %812 = phi i64 [ %850, %811 ], [ -7046029254386353131, %810 ]
  %813 = phi i64 [ %851, %811 ], [ 0, %810 ]
  %814 = shl nsw i64 %813, 3
  %815 = add nsw i64 %814, %807
  %816 = inttoptr i64 %815 to ptr
  %817 = load <8 x i32>, ptr %816, align 8
  %818 = add i64 %815, 32
  %819 = inttoptr i64 %818 to ptr
  %820 = load <8 x i32>, ptr %819, align 8
  %821 = add i64 %815, 64
  %822 = inttoptr i64 %821 to ptr
  %823 = load <8 x i32>, ptr %822, align 8
  %824 = add <8 x i32> %817, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %825 = bitcast <8 x i32> %824 to <4 x i64>
  %826 = bitcast <8 x i32> %824 to <4 x i64>
  %827 = and <4 x i64> %826, splat (i64 4294967295)
  %828 = lshr <4 x i64> %825, splat (i64 32)
  %829 = mul nuw <4 x i64> %827, %828
  %830 = add <8 x i32> %820, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %831 = bitcast <8 x i32> %830 to <4 x i64>
  %832 = bitcast <8 x i32> %830 to <4 x i64>
  %833 = and <4 x i64> %832, splat (i64 4294967295)
  %834 = lshr <4 x i64> %831, splat (i64 32)
  %835 = mul nuw <4 x i64> %833, %834
  %836 = add <8 x i32> %823, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %837 = bitcast <8 x i32> %836 to <4 x i64>
  %838 = bitcast <8 x i32> %836 to <4 x i64>
  %839 = and <4 x i64> %838, splat (i64 4294967295)
  %840 = lshr <4 x i64> %837, splat (i64 32)
  %841 = mul nuw <4 x i64> %839, %840
  %842 = add <4 x i64> %835, %829
  %843 = add <4 x i64> %842, %841
  %844 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %843)
  %845 = xor i64 %844, %812
  %846 = zext i64 %845 to i128
  %847 = mul nuw i128 %846, 15485907386658061715
  %848 = lshr i128 %847, 64
  %849 = xor i128 %848, %847
  %850 = trunc i128 %849 to i64
  %851 = add nuw nsw i64 %813, 12
  %852 = icmp slt i64 %851, %55
  br i1 %852, label %811, label %853
853:
  %854 = phi i64 [ -7046029254386353131, %810 ], [ %850, %811 ]
  %855 = add nsw i64 %807, %57
  %856 = inttoptr i64 %855 to ptr
  %857 = load <8 x i32>, ptr %856, align 8
  %858 = add i64 %89, %855
  %859 = inttoptr i64 %858 to ptr
  %860 = load <8 x i32>, ptr %859, align 8
  %861 = add i64 %91, %807
  %862 = inttoptr i64 %861 to ptr
  %863 = load <8 x i32>, ptr %862, align 8
  %864 = add <8 x i32> %857, <i32 2145886104, i32 -1810434672, i32 -1650235394, i32 -1753684272, i32 -167560557, i32 1812092621, i32 -522700185, i32 -1397173567>
  %865 = bitcast <8 x i32> %864 to <4 x i64>
  %866 = bitcast <8 x i32> %864 to <4 x i64>
  %867 = and <4 x i64> %866, splat (i64 4294967295)
  %868 = lshr <4 x i64> %865, splat (i64 32)
  %869 = mul nuw <4 x i64> %867, %868
  %870 = add <8 x i32> %860, <i32 -1386084873, i32 1624758174, i32 -1058379633, i32 -357306927, i32 -46177682, i32 -1803772536, i32 -1443729616, i32 1839513038>
  %871 = bitcast <8 x i32> %870 to <4 x i64>
  %872 = bitcast <8 x i32> %870 to <4 x i64>
  %873 = and <4 x i64> %872, splat (i64 4294967295)
  %874 = lshr <4 x i64> %871, splat (i64 32)
  %875 = mul nuw <4 x i64> %873, %874
  %876 = add <8 x i32> %863, <i32 -2102075694, i32 -1998450473, i32 1129608853, i32 -2077914250, i32 -2098812115, i32 -1298191371, i32 136309310, i32 1205697524>
  %877 = bitcast <8 x i32> %876 to <4 x i64>
  %878 = bitcast <8 x i32> %876 to <4 x i64>
  %879 = and <4 x i64> %878, splat (i64 4294967295)
  %880 = lshr <4 x i64> %877, splat (i64 32)
  %881 = mul nuw <4 x i64> %879, %880
  %882 = add <4 x i64> %875, %869
  %883 = add <4 x i64> %882, %881
  %884 = tail call i64 @llvm.vector.reduce.add.v4i64(<4 x i64> %883)
  %885 = xor i64 %884, %854
  %886 = zext i64 %885 to i128
  %887 = mul nuw i128 %886, 15485907386658061715
  %888 = lshr i128 %887, 64
  %889 = xor i128 %888, %887
  %890 = trunc i128 %889 to i64
  br label %1214
891:
  br i1 %96, label %892, label %909
892:
  %893 = phi i64 [ -7046029254386353131, %891 ], [ %931, %911 ]
  br i1 %54, label %899, label %894
894:
  %895 = add i64 %807, %86
  %896 = inttoptr i64 %895 to ptr
  %897 = load i64, ptr %896, align 8
  %898 = xor i64 %897, %893
  br label %899
899:
  %900 = phi i64 [ %898, %894 ], [ %893, %892 ]
  %901 = lshr i64 %900, 32
  %902 = xor i64 %901, %900
  %903 = mul i64 %902, -2960836687051489901
  %904 = lshr i64 %903, 32
  %905 = xor i64 %904, %903
  %906 = mul i64 %905, -2960836687051489901
  %907 = lshr i64 %906, 32
  %908 = xor i64 %907, %906
  br label %1214
909:
  %910 = add i64 %807, 8
  br label %911
911:
  %912 = phi i64 [ -7046029254386353131, %909 ], [ %931, %911 ]
  %913 = phi i64 [ 0, %909 ], [ %916, %911 ]
  %914 = phi i64 [ %85, %909 ], [ %915, %911 ]
  %915 = add nsw i64 %914, -1
  %916 = add nuw nsw i64 %913, 2
  %917 = shl i64 %913, 3
  %918 = add i64 %917, %807
  %919 = inttoptr i64 %918 to ptr
  %920 = load i64, ptr %919, align 8
  %921 = xor i64 %920, -2960836687051489901
  %922 = add i64 %910, %917
  %923 = inttoptr i64 %922 to ptr
  %924 = load i64, ptr %923, align 8
  %925 = xor i64 %924, %912
  %926 = zext i64 %921 to i128
  %927 = zext i64 %925 to i128
  %928 = mul nuw i128 %927, %926
  %929 = lshr i128 %928, 64
  %930 = xor i128 %929, %928
  %931 = trunc i128 %930 to i64
  %932 = icmp sgt i64 %914, 1
  br i1 %932, label %911, label %892
933:
  %934 = add nsw i64 %1205, 1
  br label %1188
935:
  %936 = zext i1 %1190 to i8
  br label %937
937:
  %938 = phi i64 [ %106, %1194 ], [ %1189, %935 ], [ %106, %1192 ]
  %939 = phi i8 [ 1, %1194 ], [ %936, %935 ], [ 1, %1192 ]
  %940 = icmp slt i64 %107, 0
  %941 = select i1 %940, i64 %15, i64 0
  %942 = getelementptr i8, ptr %14, i64 %107
  %943 = getelementptr i8, ptr %942, i64 %941
  store i8 %939, ptr %943, align 1
  %944 = add nsw i64 %107, 1
  %945 = icmp slt i64 %107, -1
  %946 = select i1 %945, i64 %6, i64 0
  %947 = getelementptr i64, ptr %5, i64 %944
  %948 = getelementptr i64, ptr %947, i64 %946
  store i64 %938, ptr %948, align 8
  %949 = icmp slt i64 %944, %15
  %950 = icmp slt i64 %193, 512
  %951 = select i1 %949, i1 %950, i1 false
  br i1 %951, label %104, label %952
952:
  %953 = phi i64 [ %107, %182 ], [ %944, %937 ]
  %954 = phi i64 [ %106, %182 ], [ %938, %937 ]
  %955 = load i64, ptr %0, align 8
  %956 = sub nsw i64 %954, %103
  %957 = icmp slt i64 %956, 1
  br i1 %957, label %1184, label %958
958:
  %959 = load i64, ptr %92, align 8
  %960 = load i64, ptr %93, align 8
  %961 = sub nsw i64 64, %960
  %962 = load i64, ptr %94, align 8
  %963 = load i64, ptr %41, align 8
  br label %1141
964:
  %965 = shl nsw i64 %955, 3
  %966 = icmp sgt i64 %955, 3
  %967 = and i64 %955, 2
  %968 = icmp eq i64 %967, 0
  %969 = and i64 %955, 1
  %970 = icmp eq i64 %969, 0
  %971 = tail call i64 @llvm.usub.sat.i64(i64 %955, i64 12)
  %972 = icmp sgt i64 %971, 0
  %973 = shl nsw i64 %971, 3
  %974 = sub nsw i64 %955, %971
  %975 = add nsw i64 %974, -4
  %976 = shl i64 %975, 2
  %977 = and i64 %976, -8
  %978 = shl i64 %975, 3
  br label %1174
979:
  %980 = xor i64 %1182, -1
  %981 = getelementptr i32, ptr %7, i64 %980
  %982 = load i32, ptr %981, align 4
  %983 = icmp slt i64 %1177, 0
  %984 = select i1 %983, i64 %8, i64 0
  %985 = getelementptr i32, ptr %7, i64 %1177
  %986 = getelementptr i32, ptr %985, i64 %984
  store i32 %982, ptr %986, align 4
  %987 = getelementptr i32, ptr %9, i64 %980
  %988 = load i32, ptr %987, align 4
  %989 = select i1 %983, i64 %10, i64 0
  br label %1134
990:
  %991 = load i64, ptr %92, align 8
  %992 = add i64 %991, %1179
  %993 = inttoptr i64 %992 to ptr
  %994 = load i64, ptr %993, align 8
  %995 = load i64, ptr %94, align 8
  %996 = load i64, ptr %93, align 8
  %997 = load i64, ptr %41, align 8
  %998 = shl i64 64, %996
  %999 = add nsw i64 %998, -1
  %1000 = sub nsw i64 64, %996
  %1001 = lshr i64 %994, %1000
  %1002 = shl nsw i64 %1001, 6
  %1003 = lshr i64 %994, 32
  %1004 = trunc nuw i64 %1003 to i32
  %1005 = insertelement <8 x i32> poison, i32 %1004, i64 0
  %1006 = shufflevector <8 x i32> %1005, <8 x i32> poison, <8 x i32> zeroinitializer
  %1007 = inttoptr i64 %1182 to ptr
  %1008 = add nuw nsw i64 %1182, %973
  %1009 = inttoptr i64 %1008 to ptr
  %1010 = add i64 %1008, %977
  %1011 = inttoptr i64 %1010 to ptr
  %1012 = add i64 %1008, %978
  %1013 = inttoptr i64 %1012 to ptr
  br label %1014
1014:
  %1015 = phi i64 [ %1002, %990 ], [ %1124, %1122 ]
  %1016 = add nsw i64 %1015, %995
  %1017 = inttoptr i64 %1016 to ptr
  %1018 = load <16 x i32>, ptr %1017, align 64
  %1019 = shufflevector <16 x i32> %1018, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1020 = icmp eq <8 x i32> %1019, %1006
  %1021 = bitcast <8 x i1> %1020 to i8
  %1022 = icmp eq i8 %1021, 0
  br i1 %1022, label %1118, label %1023
1023:
  %1024 = zext i8 %1021 to i64
  br label %1025
1025:
  %1026 = phi i64 [ %1116, %1114 ], [ %1024, %1023 ]
  %1027 = tail call i64 @llvm.cttz.i64(i64 %1026, i1 true)
  %1028 = shl nuw nsw i64 %1027, 3
  %1029 = add i64 %1028, %1016
  %1030 = inttoptr i64 %1029 to ptr
  %1031 = load i64, ptr %1030, align 8
  %1032 = and i64 %1031, 4294967295
  %1033 = add nsw i64 %1032, -1
  %1034 = mul nsw i64 %965, %1033
  %1035 = add nsw i64 %1034, %997
  br i1 %966, label %1036, label %1093
1036:
  br i1 %972, label %1037, label %1070
1037:
  %1038 = phi i64 [ %1068, %1037 ], [ 0, %1036 ]
  %1039 = phi i64 [ %1067, %1037 ], [ 0, %1036 ]
  %1040 = shl nsw i64 %1038, 3
  %1041 = add nsw i64 %1040, %1035
  %1042 = add nuw nsw i64 %1040, %1182
  %1043 = inttoptr i64 %1041 to ptr
  %1044 = load <4 x i64>, ptr %1043, align 8
  %1045 = add i64 %1041, 32
  %1046 = inttoptr i64 %1045 to ptr
  %1047 = load <4 x i64>, ptr %1046, align 8
  %1048 = add i64 %1041, 64
  %1049 = inttoptr i64 %1048 to ptr
  %1050 = load <4 x i64>, ptr %1049, align 8
  %1051 = inttoptr i64 %1042 to ptr
  %1052 = load <4 x i64>, ptr %1051, align 8
  %1053 = add nuw i64 %1042, 32
  %1054 = inttoptr i64 %1053 to ptr
  %1055 = load <4 x i64>, ptr %1054, align 8
  %1056 = add nuw i64 %1042, 64
  %1057 = inttoptr i64 %1056 to ptr
  %1058 = load <4 x i64>, ptr %1057, align 8
  %1059 = icmp ne <4 x i64> %1044, %1052
  %1060 = icmp ne <4 x i64> %1047, %1055
  %1061 = or <4 x i1> %1059, %1060
  %1062 = icmp ne <4 x i64> %1050, %1058
  %1063 = or <4 x i1> %1061, %1062
  %1064 = bitcast <4 x i1> %1063 to i4
  %1065 = icmp ne i4 %1064, 0
  %1066 = zext i1 %1065 to i64
  %1067 = or i64 %1039, %1066
  %1068 = add nuw nsw i64 %1038, 12
  %1069 = icmp slt i64 %1068, %971
  br i1 %1069, label %1037, label %1070
1070:
  %1071 = phi i64 [ 0, %1036 ], [ %1067, %1037 ]
  %1072 = add nsw i64 %1035, %973
  %1073 = inttoptr i64 %1072 to ptr
  %1074 = load <4 x i64>, ptr %1073, align 8
  %1075 = add i64 %1072, %977
  %1076 = inttoptr i64 %1075 to ptr
  %1077 = load <4 x i64>, ptr %1076, align 8
  %1078 = add i64 %1072, %978
  %1079 = inttoptr i64 %1078 to ptr
  %1080 = load <4 x i64>, ptr %1079, align 8
  %1081 = load <4 x i64>, ptr %1009, align 8
  %1082 = load <4 x i64>, ptr %1011, align 8
  %1083 = load <4 x i64>, ptr %1013, align 8
  %1084 = icmp ne <4 x i64> %1074, %1081
  %1085 = icmp ne <4 x i64> %1077, %1082
  %1086 = or <4 x i1> %1084, %1085
  %1087 = icmp ne <4 x i64> %1080, %1083
  %1088 = or <4 x i1> %1086, %1087
  %1089 = bitcast <4 x i1> %1088 to i4
  %1090 = icmp ne i4 %1089, 0
  %1091 = zext i1 %1090 to i64
  %1092 = or i64 %1071, %1091
  br label %1125
1093:
  br i1 %968, label %1101, label %1094
1094:
  %1095 = inttoptr i64 %1035 to ptr
  %1096 = load <2 x i64>, ptr %1095, align 8
  %1097 = load <2 x i64>, ptr %1007, align 8
  %1098 = icmp ne <2 x i64> %1096, %1097
  %1099 = bitcast <2 x i1> %1098 to i2
  %1100 = zext i2 %1099 to i64
  br label %1101
1101:
  %1102 = phi i64 [ %1100, %1094 ], [ 0, %1093 ]
  %1103 = phi i64 [ 16, %1094 ], [ 0, %1093 ]
  br i1 %970, label %1125, label %1104
1104:
  %1105 = add i64 %1103, %1035
  %1106 = inttoptr i64 %1105 to ptr
  %1107 = load i64, ptr %1106, align 8
  %1108 = add nuw i64 %1103, %1182
  %1109 = inttoptr i64 %1108 to ptr
  %1110 = load i64, ptr %1109, align 8
  %1111 = icmp ne i64 %1107, %1110
  %1112 = zext i1 %1111 to i64
  %1113 = or i64 %1102, %1112
  br label %1125
1114:
  %1115 = add nsw i64 %1026, -1
  %1116 = and i64 %1115, %1026
  %1117 = icmp eq i64 %1116, 0
  br i1 %1117, label %1118, label %1025
1118:
  %1119 = icmp eq <8 x i32> %1019, zeroinitializer
  %1120 = bitcast <8 x i1> %1119 to i8
  %1121 = icmp eq i8 %1120, 0
  br i1 %1121, label %1122, label %1130
1122:
  %1123 = add nsw i64 %1015, 64
  %1124 = and i64 %1123, %999
  br label %1014
1125:
  %1126 = phi i64 [ %1092, %1070 ], [ %1113, %1104 ], [ %1102, %1101 ]
  %1127 = icmp eq i64 %1126, 0
  br i1 %1127, label %1128, label %1114
1128:
  %1129 = trunc i64 %1033 to i32
  br label %1130
1130:
  %1131 = phi i32 [ %1129, %1128 ], [ -1, %1118 ]
  %1132 = icmp slt i64 %1177, 0
  %1133 = select i1 %1132, i64 %8, i64 0
  br label %1134
1134:
  %1135 = phi ptr [ %7, %1130 ], [ %9, %979 ]
  %1136 = phi i64 [ %1133, %1130 ], [ %989, %979 ]
  %1137 = phi i32 [ %1131, %1130 ], [ %988, %979 ]
  %1138 = getelementptr i32, ptr %1135, i64 %1177
  %1139 = getelementptr i32, ptr %1138, i64 %1136
  store i32 %1137, ptr %1139, align 4
  %1140 = icmp eq i64 %956, %1176
  br i1 %1140, label %1184, label %1174
1141:
  %1142 = phi i64 [ 0, %958 ], [ %1143, %1141 ]
  %1143 = add nuw nsw i64 %1142, 1
  %1144 = shl i64 %1142, 3
  %1145 = add i64 %1144, %959
  %1146 = inttoptr i64 %1145 to ptr
  %1147 = load i64, ptr %1146, align 8
  %1148 = lshr i64 %1147, %961
  %1149 = shl nsw i64 %1148, 6
  %1150 = add nsw i64 %1149, %962
  %1151 = inttoptr i64 %1150 to ptr
  %1152 = load <16 x i32>, ptr %1151, align 64
  %1153 = shufflevector <16 x i32> %1152, <16 x i32> poison, <8 x i32> <i32 1, i32 3, i32 5, i32 7, i32 9, i32 11, i32 13, i32 15>
  %1154 = lshr i64 %1147, 32
  %1155 = trunc nuw i64 %1154 to i32
  %1156 = insertelement <8 x i32> poison, i32 %1155, i64 0
  %1157 = shufflevector <8 x i32> %1156, <8 x i32> poison, <8 x i32> zeroinitializer
  %1158 = icmp eq <8 x i32> %1153, %1157
  %1159 = bitcast <8 x i1> %1158 to i8
  %1160 = zext i8 %1159 to i64
  %1161 = tail call i64 @llvm.cttz.i64(i64 %1160, i1 false)
  %1162 = shl nuw nsw i64 %1161, 3
  %1163 = and i64 %1162, 56
  %1164 = add i64 %1163, %1150
  %1165 = inttoptr i64 %1164 to ptr
  %1166 = load i64, ptr %1165, align 8
  %1167 = shl i64 %1166, 3
  %1168 = and i64 %1167, 34359738360
  %1169 = add nsw i64 %1168, -8
  %1170 = mul nsw i64 %1169, %955
  %1171 = add nsw i64 %1170, %963
  %1172 = inttoptr i64 %1171 to ptr
  tail call void @llvm.prefetch.p0(ptr %1172, i32 0, i32 3, i32 1)
  %1173 = icmp eq i64 %956, %1143
  br i1 %1173, label %964, label %1141
1174:
  %1175 = phi i64 [ 0, %964 ], [ %1176, %1134 ]
  %1176 = add nuw nsw i64 %1175, 1
  %1177 = add nsw i64 %1175, %103
  %1178 = load i64, ptr %70, align 8
  %1179 = shl i64 %1175, 3
  %1180 = add i64 %1178, %1179
  %1181 = inttoptr i64 %1180 to ptr
  %1182 = load i64, ptr %1181, align 8
  %1183 = icmp slt i64 %1182, 0
  br i1 %1183, label %979, label %990
1184:
  %1185 = icmp slt i64 %953, %15
  br i1 %1185, label %97, label %1186
1186:
  %1187 = phi i64 [ %36, %28 ], [ %953, %1184 ]
  store i64 %1187, ptr %26, align 8
  br label %1232
1188:
  %1189 = phi i64 [ %934, %933 ], [ %1205, %1211 ]
  %1190 = phi i1 [ %385, %933 ], [ %1204, %1211 ]
  %1191 = icmp sgt i64 %1207, 1
  br i1 %1191, label %1203, label %935
1192:
  %1193 = xor i1 %49, %195
  br i1 %1193, label %937, label %1194
1194:
  %1195 = srem i64 %194, %32
  %1196 = sub nsw i64 0, %1195
  %1197 = select i1 %195, i64 %1195, i64 %1196
  %1198 = icmp sgt i64 %1197, 0
  %1199 = sdiv i64 %194, %32
  %1200 = zext i1 %1198 to i64
  %1201 = add i64 %1199, %1200
  %1202 = icmp sgt i64 %1201, 0
  br i1 %1202, label %1203, label %937
1203:
  %1204 = phi i1 [ %1190, %1188 ], [ true, %1194 ]
  %1205 = phi i64 [ %1189, %1188 ], [ %106, %1194 ]
  %1206 = phi i64 [ %1209, %1188 ], [ %192, %1194 ]
  %1207 = phi i64 [ %1208, %1188 ], [ %1201, %1194 ]
  %1208 = add nsw i64 %1207, -1
  %1209 = add i64 %1206, %32
  %1210 = load i64, ptr %42, align 8
  br i1 %50, label %196, label %259
1211:
  %1212 = phi i64 [ %258, %230 ], [ %280, %271 ], [ %269, %268 ]
  %1213 = icmp eq i64 %1212, 0
  br i1 %1213, label %1188, label %281
1214:
  %1215 = phi i64 [ %890, %853 ], [ %908, %899 ]
  %1216 = or i64 %1215, 4294967296
  %1217 = load i64, ptr %92, align 8
  %1218 = sub nsw i64 %1205, %103
  %1219 = shl i64 %1218, 3
  %1220 = add i64 %1217, %1219
  %1221 = inttoptr i64 %1220 to ptr
  store i64 %1216, ptr %1221, align 8
  %1222 = load i64, ptr %70, align 8
  %1223 = add i64 %1222, %1219
  %1224 = inttoptr i64 %1223 to ptr
  store i64 %807, ptr %1224, align 8
  %1225 = load i64, ptr %93, align 8
  %1226 = sub nsw i64 64, %1225
  %1227 = lshr i64 %1216, %1226
  %1228 = shl nsw i64 %1227, 6
  %1229 = load i64, ptr %94, align 8
  %1230 = add nsw i64 %1228, %1229
  %1231 = inttoptr i64 %1230 to ptr
  tail call void @llvm.prefetch.p0(ptr %1231, i32 0, i32 3, i32 1)
  br label %933
1232:
  %1233 = phi i64 [ -3, %377 ], [ 0, %1186 ], [ -2, %184 ], [ -4, %803 ], [ -4, %687 ], [ -4, %689 ], [ -4, %738 ], [ -3, %325 ], [ -3, %323 ], [ -1, %104 ], [ -5, %186 ], [ undef, %189 ]
  ret i64 %1233
}
define i64 @mark_reaching(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr %4, i64 %5, ptr %6, i64 %7, ptr %8, i64 %9, ptr %10, i64 %11) nounwind {
  %13 = icmp slt i64 %5, 0
  %14 = select i1 %13, i64 %1, i64 0
  %15 = getelementptr i64, ptr %0, i64 %5
  %16 = getelementptr i64, ptr %15, i64 %14
  %17 = load i64, ptr %16, align 8
  %18 = icmp slt i64 %17, 1
  br i1 %18, label %25, label %94
19:
  %20 = zext nneg i32 %98 to i64
  %21 = getelementptr i64, ptr %6, i64 %20
  %22 = getelementptr i8, ptr %21, i64 8
  %23 = load i64, ptr %22, align 8
  %24 = add nsw i64 %23, 1
  store i64 %24, ptr %22, align 8
  br label %92
25:
  %26 = tail call i64 @llvm.smax.i64(i64 %5, i64 0)
  %27 = icmp slt i64 %5, 1
  br i1 %27, label %42, label %28
28:
  %29 = load i64, ptr %6, align 8
  br label %100
30:
  %31 = icmp sgt i64 %110, 1
  br i1 %31, label %109, label %139
32:
  %33 = zext nneg i32 %137 to i64
  %34 = getelementptr i64, ptr %6, i64 %33
  %35 = load i64, ptr %34, align 8
  %36 = icmp slt i64 %35, 0
  %37 = select i1 %36, i64 %9, i64 0
  %38 = getelementptr i32, ptr %8, i64 %35
  %39 = getelementptr i32, ptr %38, i64 %37
  store i32 %127, ptr %39, align 4
  %40 = load i64, ptr %34, align 8
  %41 = add nsw i64 %40, 1
  store i64 %41, ptr %34, align 8
  br label %87
42:
  store i64 0, ptr %6, align 8
  br label %173
43:
  store i64 0, ptr %6, align 8
  br label %146
44:
  %45 = icmp sgt i64 %90, 0
  br i1 %45, label %57, label %173
46:
  %47 = or i8 %151, 16
  store i8 %47, ptr %150, align 1
  %48 = icmp slt i64 %147, 0
  %49 = select i1 %48, i64 %11, i64 0
  %50 = getelementptr i32, ptr %10, i64 %147
  %51 = getelementptr i32, ptr %50, i64 %49
  %52 = trunc i64 %148 to i32
  store i32 %52, ptr %51, align 4
  %53 = add nsw i64 %147, 1
  br label %89
54:
  %55 = phi i64 [ %58, %57 ], [ %85, %84 ]
  %56 = icmp slt i64 %62, %55
  br i1 %56, label %57, label %173
57:
  %58 = phi i64 [ %55, %54 ], [ %90, %44 ]
  %59 = phi i64 [ %62, %54 ], [ 0, %44 ]
  %60 = getelementptr i32, ptr %10, i64 %59
  %61 = load i32, ptr %60, align 4
  %62 = add nuw nsw i64 %59, 1
  %63 = sext i32 %61 to i64
  %64 = icmp slt i32 %61, 0
  %65 = select i1 %64, i64 %7, i64 0
  %66 = getelementptr i64, ptr %6, i64 %65
  %67 = getelementptr i64, ptr %66, i64 %63
  %68 = load i64, ptr %67, align 8
  %69 = icmp slt i32 %61, -1
  %70 = select i1 %69, i64 %7, i64 0
  %71 = getelementptr i64, ptr %6, i64 %63
  %72 = getelementptr i8, ptr %71, i64 8
  %73 = getelementptr i64, ptr %72, i64 %70
  %74 = load i64, ptr %73, align 8
  %75 = sub i64 %74, %68
  %76 = icmp slt i64 %75, 1
  br i1 %76, label %54, label %154
77:
  %78 = or disjoint i8 %170, 16
  store i8 %78, ptr %169, align 1
  %79 = icmp slt i64 %155, 0
  %80 = select i1 %79, i64 %11, i64 0
  %81 = getelementptr i32, ptr %10, i64 %155
  %82 = getelementptr i32, ptr %81, i64 %80
  store i32 %164, ptr %82, align 4
  %83 = add nsw i64 %155, 1
  br label %84
84:
  %85 = phi i64 [ %83, %77 ], [ %155, %154 ]
  %86 = icmp samesign ugt i64 %156, 1
  br i1 %86, label %154, label %54
87:
  %88 = icmp samesign ugt i64 %129, 1
  br i1 %88, label %128, label %30
89:
  %90 = phi i64 [ %53, %46 ], [ %147, %146 ]
  %91 = icmp eq i64 %5, %149
  br i1 %91, label %44, label %146
92:
  %93 = icmp eq i64 %17, %96
  br i1 %93, label %25, label %94
94:
  %95 = phi i64 [ %96, %92 ], [ 0, %12 ]
  %96 = add nuw nsw i64 %95, 1
  %97 = getelementptr i32, ptr %2, i64 %95
  %98 = load i32, ptr %97, align 4
  %99 = icmp sgt i32 %98, -1
  br i1 %99, label %19, label %92
100:
  %101 = phi i64 [ %29, %28 ], [ %107, %100 ]
  %102 = phi i64 [ 0, %28 ], [ %103, %100 ]
  %103 = add nuw nsw i64 %102, 1
  %104 = getelementptr i64, ptr %6, i64 %102
  %105 = getelementptr i8, ptr %104, i64 8
  %106 = load i64, ptr %105, align 8
  %107 = add nsw i64 %101, %106
  store i64 %107, ptr %105, align 8
  %108 = icmp eq i64 %5, %103
  br i1 %108, label %109, label %100
109:
  %110 = phi i64 [ %113, %30 ], [ %26, %100 ]
  %111 = phi i64 [ %112, %30 ], [ %5, %100 ]
  %112 = add i64 %111, -1
  %113 = add nsw i64 %110, -1
  %114 = icmp slt i64 %112, 0
  %115 = select i1 %114, i64 %1, i64 0
  %116 = getelementptr i64, ptr %0, i64 %112
  %117 = getelementptr i64, ptr %116, i64 %115
  %118 = load i64, ptr %117, align 8
  %119 = icmp ugt i64 %111, -9223372036854775808
  %120 = select i1 %119, i64 %1, i64 0
  %121 = getelementptr i8, ptr %116, i64 8
  %122 = getelementptr i64, ptr %121, i64 %120
  %123 = load i64, ptr %122, align 8
  %124 = sub i64 %123, %118
  %125 = icmp slt i64 %124, 1
  br i1 %125, label %30, label %126
126:
  %127 = trunc i64 %112 to i32
  br label %128
128:
  %129 = phi i64 [ %124, %126 ], [ %131, %87 ]
  %130 = phi i64 [ %118, %126 ], [ %132, %87 ]
  %131 = add nsw i64 %129, -1
  %132 = add i64 %130, 1
  %133 = icmp slt i64 %130, 0
  %134 = select i1 %133, i64 %3, i64 0
  %135 = getelementptr i32, ptr %2, i64 %130
  %136 = getelementptr i32, ptr %135, i64 %134
  %137 = load i32, ptr %136, align 4
  %138 = icmp sgt i32 %137, -1
  br i1 %138, label %32, label %87
139:
  %140 = phi i64 [ %141, %139 ], [ %5, %30 ]
  %141 = add i64 %140, -1
  %142 = getelementptr i64, ptr %6, i64 %140
  %143 = getelementptr i8, ptr %142, i64 -8
  %144 = load i64, ptr %143, align 8
  store i64 %144, ptr %142, align 8
  %145 = icmp samesign ugt i64 %140, 1
  br i1 %145, label %139, label %43
146:
  %147 = phi i64 [ %90, %89 ], [ 0, %43 ]
  %148 = phi i64 [ %149, %89 ], [ 0, %43 ]
  %149 = add nuw nsw i64 %148, 1
  %150 = getelementptr i8, ptr %4, i64 %148
  %151 = load i8, ptr %150, align 1
  %152 = and i8 %151, 4
  %153 = icmp eq i8 %152, 0
  br i1 %153, label %89, label %46
154:
  %155 = phi i64 [ %85, %84 ], [ %58, %57 ]
  %156 = phi i64 [ %158, %84 ], [ %75, %57 ]
  %157 = phi i64 [ %159, %84 ], [ %68, %57 ]
  %158 = add nsw i64 %156, -1
  %159 = add i64 %157, 1
  %160 = icmp slt i64 %157, 0
  %161 = select i1 %160, i64 %9, i64 0
  %162 = getelementptr i32, ptr %8, i64 %157
  %163 = getelementptr i32, ptr %162, i64 %161
  %164 = load i32, ptr %163, align 4
  %165 = sext i32 %164 to i64
  %166 = icmp slt i32 %164, 0
  %167 = select i1 %166, i64 %5, i64 0
  %168 = getelementptr i8, ptr %4, i64 %167
  %169 = getelementptr i8, ptr %168, i64 %165
  %170 = load i8, ptr %169, align 1
  %171 = and i8 %170, 16
  %172 = icmp eq i8 %171, 0
  br i1 %172, label %77, label %84
173:
  %174 = phi i64 [ %90, %44 ], [ 0, %42 ], [ %55, %54 ]
  ret i64 %174
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
declare i64 @llvm.vector.reduce.add.v4i64(<4 x i64>)
