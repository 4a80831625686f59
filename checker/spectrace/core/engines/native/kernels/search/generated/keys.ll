; made from a4762178d7250be2f8710acf3ddbd646e765a763e4a7618474eb3db91be5febd
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define noundef i64 @hash_records(i64 %0, ptr readonly %1, i64 %2, ptr writeonly %3, i64 %4) nounwind {
  %6 = icmp slt i64 %4, 1
  br i1 %6, label %65, label %45
7:
  %8 = phi i64 [ %59, %45 ], [ %43, %30 ]
  %9 = inttoptr i64 %61 to ptr
  %10 = load i64, ptr %9, align 1
  %11 = shl i64 %53, 3
  %12 = and i64 %11, 56
  %13 = shl nsw i64 -1, %12
  %14 = xor i64 %13, -1
  %15 = and i64 %10, %14
  %16 = xor i64 %15, %8
  %17 = zext i64 %16 to i128
  %18 = mul nuw i128 %17, 15485907386658061715
  %19 = lshr i128 %18, 64
  %20 = and i128 %18, 18446744073709551615
  %21 = xor i128 %19, %20
  %22 = mul nuw i128 %21, 15485907386658061715
  %23 = lshr i128 %22, 64
  %24 = xor i128 %23, %22
  %25 = trunc i128 %24 to i64
  %26 = lshr i64 %25, 1
  %27 = or i64 %26, 1
  %28 = getelementptr i64, ptr %3, i64 %46
  store i64 %27, ptr %28, align 8
  %29 = icmp eq i64 %4, %47
  br i1 %29, label %65, label %45
30:
  %31 = phi i64 [ %43, %30 ], [ %59, %45 ]
  %32 = phi i64 [ %34, %30 ], [ %63, %45 ]
  %33 = phi i64 [ %35, %30 ], [ %50, %45 ]
  %34 = add nsw i64 %32, -1
  %35 = add i64 %33, 8
  %36 = inttoptr i64 %33 to ptr
  %37 = load i64, ptr %36, align 1
  %38 = xor i64 %37, %31
  %39 = zext i64 %38 to i128
  %40 = mul nuw i128 %39, 15485907386658061715
  %41 = lshr i128 %40, 64
  %42 = xor i128 %41, %40
  %43 = trunc i128 %42 to i64
  %44 = icmp samesign ugt i64 %32, 1
  br i1 %44, label %30, label %7
45:
  %46 = phi i64 [ %47, %7 ], [ 0, %5 ]
  %47 = add nuw nsw i64 %46, 1
  %48 = getelementptr i64, ptr %1, i64 %46
  %49 = load i64, ptr %48, align 8
  %50 = add nsw i64 %49, %0
  %51 = getelementptr i8, ptr %48, i64 8
  %52 = load i64, ptr %51, align 8
  %53 = sub nsw i64 %52, %49
  %54 = xor i64 %53, -7046029254386353131
  %55 = zext i64 %54 to i128
  %56 = mul nuw i128 %55, 15485907386658061715
  %57 = lshr i128 %56, 64
  %58 = xor i128 %57, %56
  %59 = trunc i128 %58 to i64
  %60 = and i64 %53, -8
  %61 = add nsw i64 %60, %50
  %62 = tail call i64 @llvm.smax.i64(i64 %53, i64 7)
  %63 = lshr i64 %62, 3
  %64 = icmp eq i64 %63, 0
  br i1 %64, label %7, label %30
65:
  ret i64 0
}
define noundef i64 @select_records(i64 %0, ptr readonly %1, i64 %2, ptr readonly %3, i64 %4, i64 %5, ptr %6, i64 %7) nounwind {
  %9 = icmp slt i64 %4, 1
  br i1 %9, label %53, label %21
10:
  %11 = phi i64 [ %13, %10 ], [ %42, %21 ]
  %12 = phi i64 [ %14, %10 ], [ 0, %21 ]
  %13 = add nsw i64 %11, -1
  %14 = add nuw i64 %12, 8
  %15 = add nsw i64 %40, %12
  %16 = add nsw i64 %37, %12
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 1
  %19 = inttoptr i64 %15 to ptr
  store i64 %18, ptr %19, align 1
  %20 = icmp samesign ugt i64 %11, 1
  br i1 %20, label %10, label %46
21:
  %22 = phi i64 [ %23, %48 ], [ 0, %8 ]
  %23 = add nuw nsw i64 %22, 1
  %24 = getelementptr i64, ptr %3, i64 %22
  %25 = load i64, ptr %24, align 8
  %26 = icmp slt i64 %25, -1
  %27 = select i1 %26, i64 %2, i64 0
  %28 = getelementptr i64, ptr %1, i64 %25
  %29 = getelementptr i8, ptr %28, i64 8
  %30 = getelementptr i64, ptr %29, i64 %27
  %31 = load i64, ptr %30, align 8
  %32 = icmp slt i64 %25, 0
  %33 = select i1 %32, i64 %2, i64 0
  %34 = getelementptr i64, ptr %28, i64 %33
  %35 = load i64, ptr %34, align 8
  %36 = sub nsw i64 %31, %35
  %37 = add nsw i64 %35, %0
  %38 = getelementptr i64, ptr %6, i64 %22
  %39 = load i64, ptr %38, align 8
  %40 = add nsw i64 %39, %5
  %41 = add nuw i64 %36, 7
  %42 = lshr i64 %41, 3
  %43 = icmp slt i64 %36, 1
  %44 = icmp eq i64 %42, 0
  %45 = select i1 %43, i1 true, i1 %44
  br i1 %45, label %48, label %10
46:
  %47 = load i64, ptr %38, align 8
  br label %48
48:
  %49 = phi i64 [ %47, %46 ], [ %39, %21 ]
  %50 = add nsw i64 %49, %36
  %51 = getelementptr i8, ptr %38, i64 8
  store i64 %50, ptr %51, align 8
  %52 = icmp eq i64 %4, %23
  br i1 %52, label %53, label %21
53:
  ret i64 0
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define noundef i64 @find_keys(ptr %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, ptr readonly %5, i64 %6, i64 %7, i64 %8, ptr writeonly %9, i64 %10) nounwind {
  %12 = icmp slt i64 %6, 1
  br i1 %12, label %238, label %13
13:
  %14 = getelementptr i8, ptr %0, i64 24
  %15 = getelementptr i8, ptr %0, i64 32
  %16 = getelementptr i8, ptr %0, i64 40
  %17 = getelementptr i8, ptr %0, i64 48
  %18 = getelementptr i8, ptr %0, i64 8
  %19 = getelementptr i8, ptr %0, i64 56
  %20 = add nsw i64 %7, 8
  %21 = getelementptr i8, ptr %0, i64 16
  %22 = inttoptr i64 %7 to ptr
  br label %23
23:
  %24 = phi i64 [ 0, %13 ], [ %25, %221 ]
  %25 = add nuw nsw i64 %24, 1
  %26 = add nuw nsw i64 %24, 8
  %27 = icmp slt i64 %26, %6
  %28 = load i64, ptr %14, align 8
  %29 = load i64, ptr %15, align 8
  br i1 %27, label %223, label %30
30:
  %31 = sub nsw i64 63, %29
  br label %32
32:
  %33 = phi i64 [ %31, %30 ], [ %226, %223 ]
  %34 = getelementptr i64, ptr %3, i64 %24
  %35 = load i64, ptr %34, align 8
  %36 = add nsw i64 %35, %2
  %37 = getelementptr i8, ptr %34, i64 8
  %38 = load i64, ptr %37, align 8
  %39 = sub nsw i64 %38, %35
  %40 = getelementptr i64, ptr %5, i64 %24
  %41 = load i64, ptr %40, align 8
  %42 = ashr i64 %41, %33
  %43 = shl nsw i64 %42, 4
  %44 = add nsw i64 %43, %28
  %45 = inttoptr i64 %44 to ptr
  %46 = load atomic i64, ptr %45 acquire, align 8
  %47 = icmp eq i64 %46, 0
  br i1 %47, label %61, label %48
48:
  %49 = add nsw i64 %39, 8
  %50 = and i64 %39, -8
  %51 = tail call i64 @llvm.smax.i64(i64 %39, i64 7)
  %52 = lshr i64 %51, 3
  %53 = add nsw i64 %50, %36
  %54 = inttoptr i64 %53 to ptr
  %55 = shl i64 %39, 3
  %56 = and i64 %55, 56
  %57 = shl nsw i64 -1, %56
  %58 = xor i64 %57, -1
  %59 = add nsw i64 %50, %20
  %60 = inttoptr i64 %59 to ptr
  br label %64
61:
  %62 = phi i64 [ %44, %32 ], [ %107, %100 ]
  %63 = icmp eq i64 %62, 0
  br i1 %63, label %218, label %111
64:
  %65 = phi i64 [ %46, %48 ], [ %109, %100 ]
  %66 = phi i64 [ %44, %48 ], [ %107, %100 ]
  %67 = icmp eq i64 %65, %41
  br i1 %67, label %68, label %100
68:
  %69 = add i64 %66, 8
  %70 = inttoptr i64 %69 to ptr
  %71 = load i64, ptr %70, align 8
  %72 = load i64, ptr %0, align 8
  %73 = load i64, ptr %18, align 8
  %74 = inttoptr i64 %72 to ptr
  %75 = tail call i64 %74(i64 %73, i64 %7, i64 %49, i64 %71)
  %76 = icmp slt i64 %75, 0
  br i1 %76, label %77, label %78
77:
  store i64 1, ptr %19, align 8
  br label %78
78:
  %79 = icmp eq i64 %75, %49
  br i1 %79, label %80, label %100
80:
  %81 = phi i64 [ %92, %90 ], [ 0, %78 ]
  %82 = phi i64 [ %91, %90 ], [ %52, %78 ]
  %83 = icmp sgt i64 %82, 0
  br i1 %83, label %90, label %84
84:
  %85 = load i64, ptr %54, align 1
  %86 = load i64, ptr %60, align 1
  %87 = xor i64 %86, %85
  %88 = and i64 %87, %58
  %89 = icmp eq i64 %88, 0
  br i1 %89, label %218, label %100
90:
  %91 = add nsw i64 %82, -1
  %92 = add nuw i64 %81, 8
  %93 = add nsw i64 %81, %36
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 1
  %96 = add nsw i64 %81, %20
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 1
  %99 = icmp eq i64 %95, %98
  br i1 %99, label %80, label %100
100:
  %101 = add nsw i64 %66, 16
  %102 = load i64, ptr %14, align 8
  %103 = load i64, ptr %15, align 8
  %104 = shl i64 16, %103
  %105 = add nsw i64 %104, %102
  %106 = icmp eq i64 %101, %105
  %107 = select i1 %106, i64 %102, i64 %101
  %108 = inttoptr i64 %107 to ptr
  %109 = load atomic i64, ptr %108 acquire, align 8
  %110 = icmp eq i64 %109, 0
  br i1 %110, label %61, label %64
111:
  %112 = load i64, ptr %40, align 8
  %113 = load i64, ptr %16, align 8
  %114 = load i64, ptr %17, align 8
  %115 = sub nsw i64 63, %114
  %116 = ashr i64 %112, %115
  %117 = shl nsw i64 %116, 4
  %118 = add nsw i64 %117, %113
  %119 = lshr i64 %112, 1
  %120 = and i64 %119, 63
  %121 = shl nuw i64 1, %120
  %122 = lshr i64 %112, 7
  %123 = and i64 %122, 63
  %124 = shl nuw i64 1, %123
  %125 = or i64 %121, %124
  %126 = add i64 %118, 8
  %127 = inttoptr i64 %126 to ptr
  %128 = load i64, ptr %127, align 8
  %129 = xor i64 %128, -1
  %130 = and i64 %125, %129
  %131 = icmp eq i64 %130, 0
  br i1 %131, label %132, label %221
132:
  %133 = add nsw i64 %118, 16
  %134 = inttoptr i64 %133 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = inttoptr i64 %118 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = sub i64 %135, %137
  %139 = add nuw i64 %138, 255
  %140 = lshr i64 %139, 8
  %141 = icmp slt i64 %138, 1
  %142 = icmp eq i64 %140, 0
  %143 = select i1 %141, i1 true, i1 %142
  br i1 %143, label %221, label %144
144:
  %145 = add nsw i64 %39, 8
  %146 = and i64 %39, -8
  %147 = tail call i64 @llvm.smax.i64(i64 %39, i64 7)
  %148 = lshr i64 %147, 3
  %149 = add nsw i64 %146, %36
  %150 = inttoptr i64 %149 to ptr
  %151 = shl i64 %39, 3
  %152 = and i64 %151, 56
  %153 = shl nsw i64 -1, %152
  %154 = xor i64 %153, -1
  %155 = add nsw i64 %146, %20
  %156 = inttoptr i64 %155 to ptr
  br label %196
157:
  %158 = icmp sgt i64 %197, 1
  br i1 %158, label %196, label %221
159:
  store i64 1, ptr %19, align 8
  br label %221
160:
  %161 = icmp slt i64 %201, 1
  br i1 %161, label %157, label %210
162:
  %163 = add i64 %212, 8
  %164 = inttoptr i64 %163 to ptr
  %165 = load i64, ptr %164, align 8
  %166 = load i64, ptr %0, align 8
  %167 = load i64, ptr %18, align 8
  %168 = inttoptr i64 %166 to ptr
  %169 = tail call i64 %168(i64 %167, i64 %7, i64 %145, i64 %165)
  %170 = icmp slt i64 %169, 0
  br i1 %170, label %171, label %172
171:
  store i64 1, ptr %19, align 8
  br label %172
172:
  %173 = icmp eq i64 %169, %145
  br i1 %173, label %174, label %194
174:
  %175 = phi i64 [ %186, %184 ], [ 0, %172 ]
  %176 = phi i64 [ %185, %184 ], [ %148, %172 ]
  %177 = icmp sgt i64 %176, 0
  br i1 %177, label %184, label %178
178:
  %179 = load i64, ptr %150, align 1
  %180 = load i64, ptr %156, align 1
  %181 = xor i64 %180, %179
  %182 = and i64 %181, %154
  %183 = icmp eq i64 %182, 0
  br i1 %183, label %218, label %194
184:
  %185 = add nsw i64 %176, -1
  %186 = add nuw i64 %175, 8
  %187 = add nsw i64 %175, %36
  %188 = inttoptr i64 %187 to ptr
  %189 = load i64, ptr %188, align 1
  %190 = add nsw i64 %175, %20
  %191 = inttoptr i64 %190 to ptr
  %192 = load i64, ptr %191, align 1
  %193 = icmp eq i64 %189, %192
  br i1 %193, label %174, label %194
194:
  %195 = icmp sgt i64 %211, 1
  br i1 %195, label %210, label %157
196:
  %197 = phi i64 [ %140, %144 ], [ %199, %157 ]
  %198 = phi i64 [ %137, %144 ], [ %200, %157 ]
  %199 = add nsw i64 %197, -1
  %200 = add i64 %198, 256
  %201 = sub nsw i64 %135, %198
  %202 = tail call i64 @llvm.smin.i64(i64 %201, i64 256)
  %203 = shl nsw i64 %202, 4
  %204 = load i64, ptr %0, align 8
  %205 = load i64, ptr %21, align 8
  %206 = shl nsw i64 %198, 4
  %207 = inttoptr i64 %204 to ptr
  %208 = tail call i64 %207(i64 %205, i64 %8, i64 %203, i64 %206)
  %209 = icmp eq i64 %208, %203
  br i1 %209, label %160, label %159
210:
  %211 = phi i64 [ %213, %194 ], [ %202, %160 ]
  %212 = phi i64 [ %214, %194 ], [ %8, %160 ]
  %213 = add nsw i64 %211, -1
  %214 = add i64 %212, 16
  %215 = inttoptr i64 %212 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = icmp eq i64 %216, %112
  br i1 %217, label %162, label %194
218:
  %219 = load i64, ptr %22, align 8
  %220 = getelementptr i64, ptr %9, i64 %24
  store i64 %219, ptr %220, align 8
  br label %221
221:
  %222 = icmp eq i64 %25, %6
  br i1 %222, label %238, label %23
223:
  %224 = getelementptr i64, ptr %5, i64 %26
  %225 = load i64, ptr %224, align 8
  %226 = sub nsw i64 63, %29
  %227 = ashr i64 %225, %226
  %228 = shl nsw i64 %227, 4
  %229 = add nsw i64 %228, %28
  %230 = inttoptr i64 %229 to ptr
  tail call void @llvm.prefetch.p0(ptr %230, i32 0, i32 3, i32 1)
  %231 = load i64, ptr %16, align 8
  %232 = load i64, ptr %17, align 8
  %233 = sub nsw i64 63, %232
  %234 = ashr i64 %225, %233
  %235 = shl nsw i64 %234, 4
  %236 = add nsw i64 %235, %231
  %237 = inttoptr i64 %236 to ptr
  tail call void @llvm.prefetch.p0(ptr %237, i32 0, i32 3, i32 1)
  br label %32
238:
  ret i64 0
}
define i64 @add_keys(ptr %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, ptr readonly %5, i64 %6, i64 %7, i64 %8, i64 %9, i64 %10, ptr writeonly %11, i64 %12) nounwind {
  %14 = icmp slt i64 %6, 1
  br i1 %14, label %154, label %15
15:
  %16 = getelementptr i8, ptr %0, i64 24
  %17 = getelementptr i8, ptr %0, i64 32
  %18 = getelementptr i8, ptr %0, i64 8
  %19 = getelementptr i8, ptr %0, i64 56
  %20 = add nsw i64 %7, 8
  br label %127
21:
  %22 = phi i64 [ %137, %136 ], [ %141, %138 ]
  %23 = getelementptr i64, ptr %3, i64 %130
  %24 = load i64, ptr %23, align 8
  %25 = add nsw i64 %24, %2
  %26 = getelementptr i8, ptr %23, i64 8
  %27 = load i64, ptr %26, align 8
  %28 = sub nsw i64 %27, %24
  %29 = getelementptr i64, ptr %5, i64 %130
  %30 = load i64, ptr %29, align 8
  %31 = ashr i64 %30, %22
  %32 = shl nsw i64 %31, 4
  %33 = add nsw i64 %32, %134
  %34 = inttoptr i64 %33 to ptr
  %35 = load atomic i64, ptr %34 acquire, align 8
  %36 = icmp eq i64 %35, 0
  br i1 %36, label %146, label %37
37:
  %38 = add nsw i64 %28, 8
  %39 = and i64 %28, -8
  %40 = tail call i64 @llvm.smax.i64(i64 %28, i64 7)
  %41 = lshr i64 %40, 3
  %42 = add nsw i64 %39, %25
  %43 = inttoptr i64 %42 to ptr
  %44 = shl i64 %28, 3
  %45 = and i64 %44, 56
  %46 = shl nsw i64 -1, %45
  %47 = xor i64 %46, -1
  %48 = add nsw i64 %39, %20
  %49 = inttoptr i64 %48 to ptr
  br label %50
50:
  %51 = phi i64 [ %35, %37 ], [ %95, %86 ]
  %52 = phi i64 [ %33, %37 ], [ %93, %86 ]
  %53 = icmp eq i64 %51, %30
  br i1 %53, label %54, label %86
54:
  %55 = add i64 %52, 8
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = load i64, ptr %0, align 8
  %59 = load i64, ptr %18, align 8
  %60 = inttoptr i64 %58 to ptr
  %61 = tail call i64 %60(i64 %59, i64 %7, i64 %38, i64 %57)
  %62 = icmp slt i64 %61, 0
  br i1 %62, label %63, label %64
63:
  store i64 1, ptr %19, align 8
  br label %64
64:
  %65 = icmp eq i64 %61, %38
  br i1 %65, label %66, label %86
66:
  %67 = phi i64 [ %78, %76 ], [ 0, %64 ]
  %68 = phi i64 [ %77, %76 ], [ %41, %64 ]
  %69 = icmp sgt i64 %68, 0
  br i1 %69, label %76, label %70
70:
  %71 = load i64, ptr %43, align 1
  %72 = load i64, ptr %49, align 1
  %73 = xor i64 %72, %71
  %74 = and i64 %73, %47
  %75 = icmp eq i64 %74, 0
  br i1 %75, label %123, label %86
76:
  %77 = add nsw i64 %68, -1
  %78 = add nuw i64 %67, 8
  %79 = add nsw i64 %67, %25
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 1
  %82 = add nsw i64 %67, %20
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 1
  %85 = icmp eq i64 %81, %84
  br i1 %85, label %66, label %86
86:
  %87 = add nsw i64 %52, 16
  %88 = load i64, ptr %16, align 8
  %89 = load i64, ptr %17, align 8
  %90 = shl i64 16, %89
  %91 = add nsw i64 %90, %88
  %92 = icmp eq i64 %87, %91
  %93 = select i1 %92, i64 %88, i64 %87
  %94 = inttoptr i64 %93 to ptr
  %95 = load atomic i64, ptr %94 acquire, align 8
  %96 = icmp eq i64 %95, 0
  br i1 %96, label %146, label %50
97:
  %98 = add nsw i64 %128, %9
  %99 = add i64 %147, 8
  %100 = inttoptr i64 %99 to ptr
  store i64 %98, ptr %100, align 8
  %101 = load i64, ptr %29, align 8
  %102 = inttoptr i64 %147 to ptr
  %103 = atomicrmw add ptr %102, i64 %101 acq_rel, align 8
  %104 = add nsw i64 %128, %10
  %105 = inttoptr i64 %104 to ptr
  store i64 %129, ptr %105, align 1
  %106 = add nsw i64 %104, 8
  %107 = add nuw i64 %28, 7
  %108 = lshr i64 %107, 3
  %109 = icmp slt i64 %28, 1
  %110 = icmp eq i64 %108, 0
  %111 = select i1 %109, i1 true, i1 %110
  br i1 %111, label %149, label %112
112:
  %113 = phi i64 [ %115, %112 ], [ %108, %97 ]
  %114 = phi i64 [ %116, %112 ], [ 0, %97 ]
  %115 = add nsw i64 %113, -1
  %116 = add nuw i64 %114, 8
  %117 = add nsw i64 %106, %114
  %118 = add nsw i64 %114, %25
  %119 = inttoptr i64 %118 to ptr
  %120 = load i64, ptr %119, align 1
  %121 = inttoptr i64 %117 to ptr
  store i64 %120, ptr %121, align 1
  %122 = icmp samesign ugt i64 %113, 1
  br i1 %122, label %112, label %149
123:
  %124 = phi i64 [ %152, %149 ], [ %129, %146 ], [ %129, %70 ]
  %125 = phi i64 [ %151, %149 ], [ %128, %146 ], [ %128, %70 ]
  %126 = icmp eq i64 %131, %6
  br i1 %126, label %154, label %127
127:
  %128 = phi i64 [ 0, %15 ], [ %125, %123 ]
  %129 = phi i64 [ %8, %15 ], [ %124, %123 ]
  %130 = phi i64 [ 0, %15 ], [ %131, %123 ]
  %131 = add nuw nsw i64 %130, 1
  %132 = add nuw nsw i64 %130, 8
  %133 = icmp slt i64 %132, %6
  %134 = load i64, ptr %16, align 8
  %135 = load i64, ptr %17, align 8
  br i1 %133, label %138, label %136
136:
  %137 = sub nsw i64 63, %135
  br label %21
138:
  %139 = getelementptr i64, ptr %5, i64 %132
  %140 = load i64, ptr %139, align 8
  %141 = sub nsw i64 63, %135
  %142 = ashr i64 %140, %141
  %143 = shl nsw i64 %142, 4
  %144 = add nsw i64 %143, %134
  %145 = inttoptr i64 %144 to ptr
  tail call void @llvm.prefetch.p0(ptr %145, i32 0, i32 3, i32 1)
  br label %21
146:
  %147 = phi i64 [ %33, %21 ], [ %93, %86 ]
  %148 = icmp eq i64 %147, 0
  br i1 %148, label %123, label %97
149:
  %150 = add i64 %128, 8
  %151 = add i64 %150, %28
  %152 = add nsw i64 %129, 1
  %153 = getelementptr i8, ptr %11, i64 %130
  store i8 1, ptr %153, align 1
  br label %123
154:
  %155 = phi i64 [ 0, %13 ], [ %125, %123 ]
  ret i64 %155
}
define noundef i64 @count_entries(ptr readonly %0, i64 %1, i64 %2, ptr %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = icmp slt i64 %1, 1
  br i1 %8, label %42, label %9
9:
  %10 = sub nsw i64 63, %6
  br label %11
11:
  %12 = phi i64 [ 0, %9 ], [ %13, %11 ]
  %13 = add nuw nsw i64 %12, 1
  %14 = mul i64 %12, %2
  %15 = getelementptr i64, ptr %0, i64 %14
  %16 = load i64, ptr %15, align 8
  %17 = lshr i64 %16, 1
  %18 = and i64 %17, 63
  %19 = shl nuw i64 1, %18
  %20 = lshr i64 %16, 7
  %21 = and i64 %20, 63
  %22 = shl nuw i64 1, %21
  %23 = ashr i64 %16, %10
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %4, i64 0
  %26 = add i64 %25, %23
  %27 = mul i64 %26, %5
  %28 = getelementptr i64, ptr %3, i64 %27
  %29 = getelementptr i8, ptr %28, i64 8
  %30 = load i64, ptr %29, align 8
  %31 = or i64 %22, %30
  %32 = or i64 %31, %19
  store i64 %32, ptr %29, align 8
  %33 = add nsw i64 %23, 1
  %34 = icmp slt i64 %23, -1
  %35 = select i1 %34, i64 %4, i64 0
  %36 = add i64 %33, %35
  %37 = mul i64 %36, %5
  %38 = getelementptr i64, ptr %3, i64 %37
  %39 = load i64, ptr %38, align 8
  %40 = add nsw i64 %39, 1
  store i64 %40, ptr %38, align 8
  %41 = icmp eq i64 %13, %1
  br i1 %41, label %42, label %11
42:
  ret i64 0
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.smax.i64(i64, i64)
